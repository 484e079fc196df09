package io.clusterapi.azure.planning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells which model each instance of a scale set started with. Azure's {@code latestModelApplied}
 * cannot, since a new join token is a new model. The history is a tag of the scale set, so it
 * changes in the same call as the model.
 *
 * @param models oldest first; the last is the present one
 */
public record ModelHistory(List<Entry> models) {
  public static final String TAG = "capi.clusterapi.io_models";

  private static final int LONGEST_TAG = 256;
  private static final int LONGEST_VERSION = 100;
  private static final Pattern ENTRY = Pattern.compile("[0-9]{1,18},[^,]*,[^,]*");
  private static final Entry UNKNOWN = new Entry(0, "", "");

  /**
   * @param after the instances that Azure created later than this time have the model, in epoch
   *     milliseconds
   */
  public record Entry(long after, String revision, String version) {}

  /** Leaves out what it cannot read, since anybody may write a tag. */
  public static ModelHistory parse(String tag) {
    List<Entry> models = new ArrayList<>();
    for (String text : tag.split(";", -1)) {
      if (ENTRY.matcher(text).matches()) {
        String[] fields = text.split(",", -1);
        models.add(new Entry(Long.parseLong(fields[0]), fields[1], fields[2]));
      }
    }
    return new ModelHistory(models);
  }

  public Entry present() {
    return models.isEmpty() ? UNKNOWN : models.getLast();
  }

  /** The model of an instance; without a revision if the history does not reach back that far. */
  public Entry of(long created) {
    return models.stream()
        .filter(model -> model.after() < created)
        .reduce(UNKNOWN, (_, later) -> later);
  }

  /**
   * The history with this model as the present one, and without the models that no instance has.
   *
   * @param created the times at which Azure created all present instances
   */
  public ModelHistory with(String revision, String version, List<Long> created) {
    if (present().revision().equals(revision)) {
      return this;
    }
    List<Entry> next =
        new ArrayList<>(
            created.stream()
                .map(this::of)
                .filter(models::contains)
                .distinct()
                .sorted(Comparator.comparingLong(Entry::after))
                .toList());
    long newest = created.stream().mapToLong(Long::longValue).max().orElse(0);
    next.add(new Entry(newest, revision, version.length() > LONGEST_VERSION ? "" : version));
    while (new ModelHistory(next).text().length() > LONGEST_TAG) {
      next.removeFirst();
    }
    return new ModelHistory(next);
  }

  public String text() {
    return models.stream()
        .map(model -> model.after() + "," + model.revision() + "," + model.version())
        .collect(Collectors.joining(";"));
  }
}
