package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.TextTable;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowSpec;
import io.clusterapi.model.rollout.MaintenanceCalendar;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The answer of {@code rollout windows}. */
public record WindowList(List<Entry> windows) {

  /**
   * @param state Open, Closed or Frozen, by this object alone
   * @param until when it opens or closes; null if it stays open
   */
  public record Entry(
      String name, String selector, String state, Instant until, List<String> times) {}

  public static WindowList of(List<ObjectNode> objects, Instant now) {
    return new WindowList(objects.stream().map(one -> entry(one, now)).toList());
  }

  public List<String> lines() {
    if (windows.isEmpty()) {
      return List.of("There is no MaintenanceWindow, so changes may begin at any time.");
    }
    TextTable table = new TextTable("NAME", "CLUSTERS", "STATE", "UNTIL", "TIMES");
    for (Entry one : windows) {
      table.add(
          one.name,
          one.selector,
          one.state,
          one.until == null ? "-" : Words.time(one.until),
          one.times.isEmpty() ? "" : one.times.getFirst());
      one.times.stream().skip(1).forEach(time -> table.add("", "", "", "", time));
    }
    return table.lines();
  }

  private static Entry entry(ObjectNode object, Instant now) {
    MaintenanceWindow window = Mapper.fromTree(object, MaintenanceWindow.class);
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(window));
    boolean open = calendar.isOpen(now);
    String closed = calendar.findFreeze(now).isPresent() ? "Frozen" : "Closed";
    return new Entry(
        Fleet.key(object),
        OperationObjects.describeSelector(object),
        open ? "Open" : closed,
        open ? calendar.nextClosing(now).orElse(null) : calendar.nextOpening(now),
        times(window.getSpec(), now));
  }

  private static List<String> times(MaintenanceWindowSpec spec, Instant now) {
    Stream<String> weekly =
        Stream.ofNullable(spec.windows)
            .flatMap(List::stream)
            .map(one ->
                "%s at %s %s for %s"
                    .formatted(
                        one.days == null ? "daily" : String.join(",", one.days),
                        one.start,
                        Objects.toString(spec.timeZone, "UTC"),
                        one.duration));
    Stream<String> freezes =
        Stream.ofNullable(spec.exclusions)
            .flatMap(List::stream)
            .filter(one -> OffsetDateTime.parse(one.to).toInstant().isAfter(now))
            .map(one -> "freeze from %s to %s".formatted(one.from, one.to));
    return Stream.concat(weekly, freezes).toList();
  }
}
