package io.clusterapi.provider.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.provider.image.ImageListing;
import io.clusterapi.provider.image.ImageQuery;
import io.clusterapi.provider.image.ImageSource;
import io.clusterapi.provider.image.ImageWatchRequest;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Presence;
import io.clusterapi.simulator.cloud.Fault;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a provider reports about the image of the fixture's machines, with its own policy. */
public abstract class ImageContract<F extends ProviderFixture> extends OnSimulator<F> {
  protected ProviderRun run;
  protected ImageQuery query;

  protected ImageContract(F fixture) {
    super(fixture);
  }

  protected abstract ImageSource source();

  /** A query like that of the machines, for an image that the cloud does not have. */
  protected abstract ImageQuery absent();

  @BeforeEach
  final void createCluster() {
    run = ProviderRun.of(fixture, cloud, fixture.declared());
    run.create();
    String uid = run.machineObject("w-0").getMetadata().getUid();
    query =
        ((ImageWatchRequest) run.snapshot().watchRequests(uid).get(ImageWatchRequest.NAME)).query();
  }

  protected final ImageSource.Found list(ImageQuery asked) {
    return source().list(asked).await().atMost(Duration.ofMinutes(1));
  }

  /**
   * @param path below {@code /images/} of the simulator
   * @param fields null deletes the image
   */
  protected final void publish(String path, String fields)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(cloud.simulator().uri().resolve("/images/" + path));
    HttpResponse<String> answer =
        HttpClient.newHttpClient()
            .send(
                (fields == null
                        ? request.DELETE()
                        : request.PUT(HttpRequest.BodyPublishers.ofString(fields)))
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private ImageSource.Found observeListing() {
    ImageSource.Found found = list(query);
    run.snapshot()
        .notice(
            query.observationKey(), new ImageListing(found.key(), found.images(), Set.of(), null));
    run.during(Duration.ofSeconds(1));
    return found;
  }

  private Optional<ImageReport> findReport() {
    return ImageReport.of(run.clusterObject().getMetadata().getAnnotations());
  }

  /** Each write of the report causes a record on Kafka, and a plan in cluster-svc. */
  @Test
  void newMachinesWithTheSameImageCauseOneWriteOfTheReport() {
    run.machines().forEach(run::deprovision);
    run.until("the machines are gone", () -> run.machines().isEmpty());
    observeListing();

    Set<ImageReport> reports = new LinkedHashSet<>();
    for (String machine : List.of("cp-1", "w-1")) {
      run.provision(machine, machine.startsWith("cp"), "");
      run.until(
          machine + " is provisioned",
          () -> {
            findReport().ifPresent(reports::add);
            return run.provisioned(machine);
          });
    }

    assertThat(reports).hasSize(1);
  }

  @Test
  void theImageInUseIsReportedAndOnlyAnAnswerOfTheCloudMakesOneMissing() {
    ImageSource.Found found = observeListing();

    ImageReport.Lookup lookup =
        findReport().flatMap(report -> report.find(found.key())).orElseThrow();
    assertThat(lookup.repair()).isEqualTo(Presence.Exists);
    assertThat(lookup.images()).singleElement().matches(ImageReport.Image::inUse);
    assertThat(BootedImage.byId(run.machineObject("w-0").getMetadata().getAnnotations()).values())
        .containsExactly(new BootedImage(found.key(), lookup.images().getFirst().name()));

    assertThat(list(absent()).images()).isEmpty();
    faults(fault("*", Fault.Kind.ERROR, 1, 0));
    assertThatThrownBy(() -> list(absent())).isInstanceOf(RuntimeException.class);
  }
}
