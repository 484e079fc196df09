package io.clusterapi.e2e.daytwo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.SimulatedClouds;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.local.Component;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Makes networks in the simulated clouds, as a company's network team does. */
final class CompanyNetworks {
  private static final String ID = "00000000-0000-0000-0000-00000000000";

  private final Stack stack;
  private final HttpClient http = HttpClient.newHttpClient();

  CompanyNetworks(Stack stack) {
    this.stack = stack;
  }

  /** Makes a VPC with three private subnets. Returns the variables VPC and SUBNET_A to SUBNET_C. */
  Map<String, String> makeVpc() throws IOException, InterruptedException {
    String vpc = create("CreateVpc&CidrBlock=10.20.0.0/16", "vpcId");
    Map<String, String> ids = new HashMap<>(Map.of("VPC", vpc));
    for (int i = 0; i < 3; i++) {
      ids.put(
          "SUBNET_" + "ABC".charAt(i),
          create(
              "CreateSubnet&VpcId=%s&AvailabilityZone=eu-central-1%s&CidrBlock=10.20.%d.0/24"
                  .formatted(vpc, "abc".charAt(i), i),
              "subnetId"));
    }
    return ids;
  }

  private String create(String action, String element) throws IOException, InterruptedException {
    String answer =
        new SimulatedClouds(stack)
            .callAws("eu-central-1", "ec2", "Version=2016-11-15&Action=" + action);
    Matcher id = Pattern.compile("<" + element + ">([^<]+)").matcher(answer);
    assertThat(id.find()).as(answer).isTrue();
    return id.group(1);
  }

  /** Makes the network "shared" in the group of that name, with the subnets s0 to s2. */
  void makeAzureNetwork() throws IOException, InterruptedException {
    String form =
        "grant_type=client_credentials&client_id=%s3&client_secret=simulated-password&scope=https://management.azure.com/.default"
            .formatted(ID);
    String token =
        send(request("/" + ID + "2/oauth2/v2.0/token")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form)))
            .path("access_token")
            .asText();
    String network = "shared/providers/Microsoft.Network/virtualNetworks/shared";
    put(token, "shared", "{'location':'westeurope'}");
    put(
        token,
        network,
        "{'location':'westeurope','properties':{'addressSpace':{'addressPrefixes':['172.20.0.0/22']}}}");
    for (int i = 0; i < 3; i++) {
      put(
          token,
          network + "/subnets/s" + i,
          "{'properties':{'addressPrefix':'172.20.%d.0/24'}}".formatted(i));
    }
  }

  private void put(String token, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        request("/subscriptions/%s1/resourceGroups/%s?api-version=2024-05-01".formatted(ID, path))
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json");
    send(request.PUT(BodyPublishers.ofString(body.replace('\'', '"'))));
    Awaitility.await(path)
        .atMost(Settings.patience())
        .until(() ->
            send(request.GET()).at("/properties/provisioningState").asText().equals("Succeeded"));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(stack.local().address(Component.SIMULATOR).resolve(path));
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request.build(), BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isLessThan(300);
    return Mapper.json().readTree(answer.body());
  }
}
