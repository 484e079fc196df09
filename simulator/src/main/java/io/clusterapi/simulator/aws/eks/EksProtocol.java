package io.clusterapi.simulator.aws.eks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.aws.call.AwsError;
import io.clusterapi.simulator.aws.call.Call;
import io.clusterapi.simulator.http.CloudRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** EKS' REST protocol. Method and path select the action. */
public final class EksProtocol {
  private static final List<String[]> ROUTES =
      """
      CreateCluster POST /clusters
      ListClusters GET /clusters
      DescribeCluster GET /clusters/{clusterName}
      DeleteCluster DELETE /clusters/{clusterName}
      UpdateClusterVersion POST /clusters/{clusterName}/updates
      UpdateClusterConfig POST /clusters/{clusterName}/update-config
      AssociateEncryptionConfig POST /clusters/{clusterName}/encryption-config/associate
      DescribeUpdate GET /clusters/{clusterName}/updates/{updateId}
      TagResource POST /tags/{resourceArn}
      UntagResource DELETE /tags/{resourceArn}
      CreateAddon POST /clusters/{clusterName}/addons
      ListAddons GET /clusters/{clusterName}/addons
      DescribeAddon GET /clusters/{clusterName}/addons/{addonName}
      DeleteAddon DELETE /clusters/{clusterName}/addons/{addonName}
      UpdateAddon POST /clusters/{clusterName}/addons/{addonName}/update
      CreateAccessEntry POST /clusters/{clusterName}/access-entries
      ListAccessEntries GET /clusters/{clusterName}/access-entries
      DescribeAccessEntry GET /clusters/{clusterName}/access-entries/{principalArn}
      UpdateAccessEntry POST /clusters/{clusterName}/access-entries/{principalArn}
      DeleteAccessEntry DELETE /clusters/{clusterName}/access-entries/{principalArn}
      AssociateAccessPolicy POST /clusters/{clusterName}/access-entries/{principalArn}/access-policies
      ListAssociatedAccessPolicies GET /clusters/{clusterName}/access-entries/{principalArn}/access-policies
      DisassociateAccessPolicy DELETE /clusters/{clusterName}/access-entries/{principalArn}/access-policies/{policyArn}
      AssociateIdentityProviderConfig POST /clusters/{clusterName}/identity-provider-configs/associate
      DescribeIdentityProviderConfig POST /clusters/{clusterName}/identity-provider-configs/describe
      DisassociateIdentityProviderConfig POST /clusters/{clusterName}/identity-provider-configs/disassociate
      CreatePodIdentityAssociation POST /clusters/{clusterName}/pod-identity-associations
      ListPodIdentityAssociations GET /clusters/{clusterName}/pod-identity-associations
      DescribePodIdentityAssociation GET /clusters/{clusterName}/pod-identity-associations/{associationId}
      UpdatePodIdentityAssociation POST /clusters/{clusterName}/pod-identity-associations/{associationId}
      DeletePodIdentityAssociation DELETE /clusters/{clusterName}/pod-identity-associations/{associationId}
      CreateNodegroup POST /clusters/{clusterName}/node-groups
      ListNodegroups GET /clusters/{clusterName}/node-groups
      DescribeNodegroup GET /clusters/{clusterName}/node-groups/{nodegroupName}
      DeleteNodegroup DELETE /clusters/{clusterName}/node-groups/{nodegroupName}
      UpdateNodegroupConfig POST /clusters/{clusterName}/node-groups/{nodegroupName}/update-config
      UpdateNodegroupVersion POST /clusters/{clusterName}/node-groups/{nodegroupName}/update-version
      CreateFargateProfile POST /clusters/{clusterName}/fargate-profiles
      ListFargateProfiles GET /clusters/{clusterName}/fargate-profiles
      DescribeFargateProfile GET /clusters/{clusterName}/fargate-profiles/{fargateProfileName}
      DeleteFargateProfile DELETE /clusters/{clusterName}/fargate-profiles/{fargateProfileName}
      """
          .lines()
          .map(line -> line.split(" "))
          .toList();

  private EksProtocol() {}

  public static boolean isMeant(CloudRequest request) {
    return request.header("Authorization").contains("/eks/aws4_request");
  }

  /** Returns the action's name, and adds the parameters of path and query to its input. */
  public static String route(CloudRequest request, ObjectNode input) {
    String[] steps = request.path().split("/", -1);
    for (String[] route : ROUTES) {
      String[] pattern = route[2].split("/", -1);
      if (route[1].equals(request.method())
          && pattern.length == steps.length
          && IntStream.range(0, steps.length)
              .allMatch(i -> pattern[i].startsWith("{") || pattern[i].equals(steps[i]))) {
        IntStream.range(0, steps.length)
            .filter(i -> pattern[i].startsWith("{"))
            .forEach(i -> input.put(pattern[i].replaceAll("[{}]", ""), decode(steps[i])));
        for (String parameter : request.query().split("&", -1)) {
          readQuery(parameter)
              .forEach((name, value) -> {
                if (name.equals("tagKeys")) {
                  input.withArrayProperty(name).add(value);
                } else {
                  input.put(name, value);
                }
              });
        }
        return route[0];
      }
    }
    throw new AwsError(
        404, "UnknownOperationException", request + " is not part of the simulated EKS");
  }

  static Map<String, String> readQuery(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String parameter : query.split("&", -1)) {
      String[] pair = parameter.split("=", 2);
      if (pair.length == 2) {
        parameters.put(pair[0], decode(pair[1]));
      }
    }
    return parameters;
  }

  private static String decode(String text) {
    return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /** The call's client token; empty without one. */
  static String readToken(Call call) {
    String token = call.json().path("clientRequestToken").asText();
    if (!token.isEmpty() && (token.length() < 33 || token.length() > 126)) {
      throw invalid("The client request token parameter must be between 33 and 126 characters.");
    }
    return token;
  }

  static AwsError invalid(String message) {
    return new AwsError("InvalidParameterException", message);
  }

  static AwsError inUse(String message) {
    return new AwsError(409, "ResourceInUseException", message);
  }
}
