package io.clusterapi.vsphere.cloud.inventory;

import io.clusterapi.loop.fairness.SharedAnswer;
import io.clusterapi.provider.driver.CloudException;
import io.clusterapi.provider.driver.CloudFailure.Category;
import io.clusterapi.provider.part.Account;
import io.clusterapi.vsphere.cloud.client.ManagedObject;
import io.clusterapi.vsphere.cloud.client.Properties;
import io.clusterapi.vsphere.cloud.client.VSphereCalls;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds inventory objects that users name, as govmomi's finder does for upstream's provider:
 *
 * <ul>
 *   <li>{@code prod} is the object of this name, in whatever folder it is.
 *   <li>{@code teams/prod} is a path below the datacenter's folder, {@code /dc/vm/teams/prod} one
 *       from the root.
 *   <li>{@code ./prod} is directly in the datacenter's folder. For folders, {@code ./vm/prod} also
 *       starts at the datacenter.
 *   <li>{@code *} and {@code ?} match any characters but a slash.
 *   <li>{@code Folder:group-v3} is a reference. So is {@code group-v3}, unless it is a name.
 * </ul>
 *
 * <p>An object directly below the datacenter's folder has precedence over deeper ones of the same
 * name.
 */
public final class Finder {
  /** The root folder of every vCenter. */
  public static final ManagedObject ROOT = new ManagedObject("Folder", "group-d1");

  private static final Pattern REFERENCE = Pattern.compile("([A-Z]\\w+):([\\w-]+)");
  private static final int MOST_SHOWN = 10;

  /** An object and its path. The path of an object that was read by its reference is its name. */
  public record Found(String path, ManagedObject object) {
    String name() {
      return path.substring(path.lastIndexOf('/') + 1);
    }

    private boolean hasReference(String text) {
      return text.equals(object.id()) || text.equals(object.type() + ":" + object.id());
    }
  }

  private record Tree(Account account, String root) {}

  private final VSphereCalls calls;
  private final FoundPaths<List<Found>> known;

  /** Searches in progress; machines of the same template share them. */
  private final Map<Tree, Uni<List<Found>>> searches = new ConcurrentHashMap<>();

  public Finder(VSphereCalls calls, Clock clock) {
    this.calls = calls;
    this.known = new FoundPaths<>(clock);
  }

  /** Drops all cached paths, because an object behind one of them no longer exists. */
  void forget(Account account) {
    known.forget(account);
  }

  /**
   * All objects that match a name.
   *
   * @param datacenter its path; empty for datacenters themselves
   */
  public Uni<List<Found>> find(
      Account account, InventoryKind kind, String datacenter, String written) {
    String name = clean(kind, datacenter, written);
    String key = kind + " " + datacenter + " " + name;
    Optional<List<Found>> before = known.at(account, key);
    if (before.isPresent()) {
      return Uni.createFrom().item(before.get());
    }
    return referred(account, kind, name)
        .flatMap(found ->
            found.isEmpty() && !isPattern(name)
                ? atPaths(account, kind, paths(kind, datacenter, name))
                : Uni.createFrom().item(found))
        .flatMap(found ->
            found.isEmpty()
                ? search(account, kind, datacenter, name)
                : Uni.createFrom().item(found))
        .invoke(found -> {
          if (!found.isEmpty()) {
            known.put(account, key, found);
          }
        });
  }

  /** Explains why a name matches no object or several. */
  static String problem(InventoryKind kind, String datacenter, String name, List<Found> found) {
    return found.isEmpty()
        ? "vCenter has no %s %s below %s/".formatted(kind.label(), name, kind.root(datacenter))
        : "%s matches %d %ss: %s%s"
            .formatted(
                name,
                found.size(),
                kind.label(),
                String.join(
                    ", ", found.stream().map(Found::path).sorted().limit(MOST_SHOWN).toList()),
                found.size() > MOST_SHOWN ? " and more" : "");
  }

  /**
   * A path without {@code .}, {@code ..} and empty steps. It remains a path, never a plain name.
   */
  private static String clean(InventoryKind kind, String datacenter, String name) {
    if (!name.contains("/") && !name.equals(".")) {
      return name;
    }
    List<String> steps = new ArrayList<>();
    for (String step : name.split("/", -1)) {
      if (step.equals("..") && !steps.isEmpty() && !steps.getLast().equals("..")) {
        steps.removeLast();
      } else if (!step.isEmpty() && !step.equals(".")) {
        steps.add(step);
      }
    }
    String path = String.join("/", steps);
    if (name.startsWith("/")) {
      return "/" + path;
    }
    if (steps.size() > 1) {
      return path;
    }
    boolean root = steps.isEmpty() || (kind == InventoryKind.FOLDER && path.equals("vm"));
    return kind.root(datacenter) + (root ? "" : "/" + path);
  }

  private static boolean isPattern(String name) {
    return name.contains("*") || name.contains("?");
  }

  private Uni<List<Found>> referred(Account account, InventoryKind kind, String name) {
    Matcher reference = REFERENCE.matcher(name);
    // Other paths begin with that of the datacenter, which only a search tells.
    if (!reference.matches() || kind == InventoryKind.DATACENTER) {
      return Uni.createFrom().item(List.of());
    }
    ManagedObject object = new ManagedObject(reference.group(1), reference.group(2));
    if (!kind.includes(object)) {
      return Uni.createFrom().item(List.of());
    }
    return calls
        .properties(account, List.of(object), List.of(Properties.NAME))
        .map(present ->
            present.stream().map(one -> new Found(one.text(Properties.NAME), object)).toList())
        .onFailure(failure -> CloudException.is(failure, Category.NOT_FOUND))
        .recoverWithItem(List.of());
  }

  private static List<String> paths(InventoryKind kind, String datacenter, String name) {
    String path = name.startsWith("/") ? name : kind.root(datacenter) + "/" + name;
    if (kind == InventoryKind.RESOURCE_POOL && name.contains("/")) {
      return List.of(
          path,
          path + "/Resources"); // the path of a compute cluster also stands for its root resource
      // pool
    }
    return kind == InventoryKind.FOLDER && name.startsWith("vm/")
        ? List.of(path, datacenter + "/" + name)
        : List.of(path);
  }

  /** The objects at the first path that leads to any. */
  private Uni<List<Found>> atPaths(Account account, InventoryKind kind, List<String> paths) {
    Uni<List<Found>> all = Uni.createFrom().item(List.of());
    for (String path : paths) {
      all =
          all.flatMap(
              found -> found.isEmpty() ? at(account, kind, path) : Uni.createFrom().item(found));
    }
    return all;
  }

  private Uni<List<Found>> at(Account account, InventoryKind kind, String path) {
    return calls
        .byPath(account, path)
        .map(found ->
            found.filter(kind::includes).map(object -> new Found(path, object)).stream().toList());
  }

  private Uni<List<Found>> search(
      Account account, InventoryKind kind, String datacenter, String name) {
    String root = kind.root(datacenter);
    Pattern wanted = pattern(name);
    Predicate<Found> named =
        one -> spellings(kind, root, one.path(), name).anyMatch(wanted.asMatchPredicate());
    return below(account, root)
        .map(all -> all.stream().filter(one -> kind.includes(one.object())).toList())
        .map(all ->
            all.stream()
                .filter(all.stream().anyMatch(named) ? named : one -> one.hasReference(name))
                .toList());
  }

  /** An object's path in the form of the name that is searched for. */
  private static Stream<String> spellings(
      InventoryKind kind, String root, String path, String name) {
    if (name.startsWith("/")) {
      return Stream.of(path);
    }
    String below = path.substring(root.length() + 1);
    if (!name.contains("/")) {
      return Stream.of(below.substring(below.lastIndexOf('/') + 1));
    }
    return kind == InventoryKind.FOLDER && name.startsWith("vm/")
        ? Stream.of(below, "vm/" + below)
        : Stream.of(below);
  }

  private static Pattern pattern(String name) {
    StringBuilder regex = new StringBuilder();
    for (char c : name.toCharArray()) {
      regex.append(
          switch (c) {
            case '*' -> "[^/]*";
            case '?' -> "[^/]";
            default -> Pattern.quote(String.valueOf(c));
          });
    }
    return Pattern.compile(regex.toString());
  }

  /** All objects below a folder, at any depth. */
  private Uni<List<Found>> below(Account account, String root) {
    Tree tree = new Tree(account, root);
    return searches.computeIfAbsent(
        tree,
        key ->
            (root.isEmpty()
                    ? Uni.createFrom().item(Optional.of(ROOT))
                    : calls.byPath(account, root))
                .flatMap(folder ->
                    folder.isEmpty()
                        ? Uni.createFrom().item(List.<Found>of())
                        : calls
                            .below(account, folder.get())
                            .map(all -> withPaths(root, folder.get(), all)))
                .onTermination()
                .invoke(() -> searches.remove(key))
                .plug(SharedAnswer::of));
  }

  private static List<Found> withPaths(
      String root, ManagedObject folder, List<Properties> objects) {
    Map<ManagedObject, Properties> all = new ConcurrentHashMap<>();
    objects.forEach(one -> all.put(one.object(), one));
    List<Found> found = new ArrayList<>();
    for (Properties one : objects) {
      if (!one.object().equals(folder)) {
        found.add(new Found(root + path(one, folder, all), one.object()));
      }
    }
    return found;
  }

  /** The path from a folder. Folders that the account may not see are left out. */
  private static String path(
      Properties object, ManagedObject folder, Map<ManagedObject, Properties> all) {
    StringBuilder path = new StringBuilder();
    Properties next = object;
    while (next != null && !next.object().equals(folder)) {
      path.insert(0, "/" + next.text(Properties.NAME));
      next = next.value(Properties.PARENT).map(parent -> all.get(parent.reference())).orElse(null);
    }
    return path.toString();
  }
}
