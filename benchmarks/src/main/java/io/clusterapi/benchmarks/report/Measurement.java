package io.clusterapi.benchmarks.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One figure of a benchmark, measured once or several times.
 *
 * @param name the figure's label in the table
 * @param unit of the values, such as {@code s}, {@code ms}, {@code CPU-s}, {@code rows}
 * @param wanted the upper target; null if there is none
 * @param values a value for each run, in the order of the runs
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Measurement(String name, String unit, Double wanted, List<Double> values) {

  public Measurement {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("The figure '%s' was never measured".formatted(name));
    }
    values = values.stream().map(Measurement::rounded).toList();
  }

  /** A figure with a single value and no target. */
  public static Measurement of(String name, String unit, double value) {
    return new Measurement(name, unit, null, List.of(value));
  }

  /** A copy with an upper target. */
  public Measurement atMost(double most) {
    return new Measurement(name, unit, most, values);
  }

  @JsonProperty
  public double median() {
    return percentile(values, 50);
  }

  @JsonProperty
  public double min() {
    return values.stream().mapToDouble(Double::doubleValue).min().orElseThrow();
  }

  @JsonProperty
  public double max() {
    return values.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
  }

  /** Whether the median meets the target; true if there is no target. */
  public boolean met() {
    return wanted == null || median() <= wanted;
  }

  /**
   * The value below which this share of the samples lies, by the nearest rank; of an even number of
   * samples the median is the mean of the two in the middle.
   *
   * @param samples at least one, in any order
   * @param percent 0 to 100
   */
  public static double percentile(List<Double> samples, double percent) {
    List<Double> sorted = samples.stream().sorted().toList();
    int size = sorted.size();
    if (percent == 50 && size % 2 == 0) {
      return (sorted.get(size / 2 - 1) + sorted.get(size / 2)) / 2;
    }
    int rank = (int) Math.ceil(percent / 100 * size);
    return sorted.get(Math.max(0, Math.min(size, rank) - 1));
  }

  // Rounds to four significant digits. Repeated runs agree in two at best.
  private static double rounded(double value) {
    if (value == 0 || Double.isNaN(value) || Double.isInfinite(value)) {
      return 0;
    }
    double scale = Math.pow(10, 3 - Math.floor(Math.log10(Math.abs(value))));
    return scale < 1 ? Math.rint(value) : Math.rint(value * scale) / scale;
  }
}
