package io.clusterapi.e2e.gitops;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Recipe;
import io.clusterapi.model.ProviderCatalog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * One generated case.
 *
 * @param repair whether a worker fails while the mistake is in place
 * @param lasts how long the mistake is in place
 * @param shared whether a {@link Neighbor} uses the cluster's templates
 */
record MistakeCase(
    int number,
    FlavorFiles files,
    Moment moment,
    boolean protection,
    boolean repair,
    Duration lasts,
    Mistake mistake,
    boolean shared) {
  enum Moment {
    READY,
    HOLD,
    CREATION
  }

  /** The numbers cycle through all flavors at all moments. The seed chooses the rest. */
  static MistakeCase generate(long seed, int number) {
    List<FlavorFiles> flavors = listFlavors("case" + number);
    int index = number % flavors.size();
    FlavorFiles files = flavors.get(index);
    Moment moment =
        SharedCharts.fit(
            files, Moment.values()[(index + number / flavors.size()) % Moment.values().length]);
    Random random = new Random(new SplittableRandom(seed * 1_000_003 + number).nextLong());
    MistakeCase drawn = draw(number, files, moment, random);
    return moment == Moment.CREATION && drawn.namesAnotherPool()
        ? draw(number, files, Moment.READY, random)
        : drawn;
  }

  private static MistakeCase draw(int number, FlavorFiles files, Moment moment, Random random) {
    return new MistakeCase(
        number,
        files,
        moment,
        random.nextInt(3) > 0,
        moment != Moment.CREATION && random.nextBoolean(),
        Duration.ofSeconds(random.nextInt(4) == 0 ? 1 : 20),
        Mistake.choose(random, values -> render(files, moment, values)),
        moment != Moment.CREATION && random.nextInt(4) > 0 && Neighbor.fits(files));
  }

  /**
   * Such a file creates a working pool under the other name. The right file would replace that pool
   * at once, so the API rejects it.
   */
  private boolean namesAnotherPool() {
    return mistake.commit().stream()
        .filter(object -> object.path("kind").asText().equals("MachinePool"))
        .anyMatch(pool ->
            pool.at("/spec/template/spec/infrastructureRef/name").asText().endsWith(Mistake.TYPO));
  }

  /**
   * The providers take turns, and each begins with another flavor, so that a few cases cover much.
   */
  private static List<FlavorFiles> listFlavors(String cluster) {
    List<String> providers = Component.infrastructures();
    Map<Integer, FlavorFiles> byTurn = new TreeMap<>();
    for (int p = 0; p < providers.size(); p++) {
      List<String> flavors = ProviderCatalog.named(providers.get(p)).orElseThrow().flavors();
      for (int f = 0; f < flavors.size(); f++) {
        byTurn.put(
            f * providers.size() + p,
            new FlavorFiles(providers.get(p), flavors.get((f + p + 1) % flavors.size()), cluster));
      }
    }
    byTurn.put(Integer.MAX_VALUE, new FlavorFiles("aws", SharedCharts.FLAVOR, cluster));
    return List.copyOf(byTurn.values());
  }

  List<ObjectNode> rightCommit() {
    return render(files, moment, Map.of());
  }

  private static List<ObjectNode> render(
      FlavorFiles files, Moment moment, Map<String, String> values) {
    List<ObjectNode> commit =
        files.render(moment == Moment.HOLD ? FlavorFiles.UPGRADE : Recipe.KUBERNETES, values);
    if (moment == Moment.HOLD) {
      commit.add(files.window(true));
    }
    return commit;
  }

  @Override
  public String toString() {
    return "case %d, %s/%s, %s%s%s%s: %s for %d s"
        .formatted(
            number,
            files.provider(),
            files.flavor(),
            moment,
            protection ? ", protected" : "",
            repair ? ", with a repair" : "",
            shared ? ", with shared templates" : "",
            mistake.description(),
            lasts.toSeconds());
  }
}
