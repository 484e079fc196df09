package io.clusterapi.local.image;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.Component;
import io.clusterapi.local.ProgramFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the images of the programs, for each processor.
 *
 * @param project a built checkout, or an unpacked package; for class-data archives, a checkout
 *     needs its package in {@code target}
 * @param folder receives the images and their inputs
 * @param version of the programs
 * @param said receives a line for each action
 */
public record ImageBuild(Path project, Path folder, String version, Consumer<String> said) {
  /** The base that is made of this machine's Java and libraries. */
  public static final String THIS_MACHINE = "this-machine";

  /** The servers whose images have stand-ins. */
  public static final List<String> STAND_INS = List.of("kafka", "postgres");

  /** The stand-ins have the names of the official images below this repository. */
  public static final String STAND_IN_REPOSITORY = "localhost/capi";

  /**
   * The images to make.
   *
   * @param names of {@link #programs()} and {@link #STAND_INS}
   * @param bases a name in a registry, saved images, one for each processor, or {@link
   *     #THIS_MACHINE}
   * @param architectures wanted of a base in a registry
   * @param registry where to push; null to write files
   * @param classData whether to run the programs once, so that they start faster in the images
   */
  public record Request(
      List<String> names,
      List<String> bases,
      List<String> architectures,
      String registry,
      boolean classData) {
    public Request {
      for (String name : names) {
        if (STAND_INS.contains(name)) {
          if (!bases.equals(List.of(THIS_MACHINE)) || registry != null) {
            throw new Failure(
                "The %s image is only for tests: it must be built from this machine's files, and cannot be pushed."
                    .formatted(name),
                "Use --base " + THIS_MACHINE + ", and omit --push.");
          }
        } else if (!programs().contains(name)) {
          throw new Failure(
              "--only contains \"%s\", which is not an image that can be built.".formatted(name),
              "Choose from %s, %s."
                  .formatted(String.join(", ", programs()), String.join(", ", STAND_INS)));
        }
      }
    }

    /** Files for this machine, quickly and without a registry. */
    public static Request ofThisMachine(List<String> names) {
      return new Request(names, List.of(THIS_MACHINE), List.of(), null, false);
    }

    private List<String> chosenPrograms() {
      return programs().stream().filter(names::contains).toList();
    }
  }

  /** The services and clusterctl. */
  public static List<String> programs() {
    return Stream.concat(Component.services().stream().map(Component::id), Stream.of("clusterctl"))
        .toList();
  }

  /** The processor of this machine, such as {@code amd64}. */
  public static String ownArchitecture() {
    return MachineFiles.architecture();
  }

  public void run(Request request) {
    try {
      Files.createDirectories(folder);
      Registry jib = new Registry(folder.resolve("cache"));
      List<BaseImage> found = findBases(request, jib);
      for (BaseImage base : found) {
        String tag = found.size() == 1 ? version : version + "-" + base.architecture();
        make(request, base, jib, tag);
      }
      for (String server : STAND_INS) {
        if (request.names().contains(server)) {
          said.accept(new StandIns(project, folder, found.getFirst(), jib).write(server));
        }
      }
      if (request.registry() != null) {
        sayWhatToDoNext(request.registry(), request.chosenPrograms(), found);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write into " + folder, e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("The image build was interrupted.", "");
    }
  }

  private List<BaseImage> findBases(Request request, Registry jib)
      throws IOException, InterruptedException {
    List<BaseImage> found = new ArrayList<>();
    for (String base : request.bases()) {
      if (base.equals(THIS_MACHINE)) {
        found.add(MachineBase.write(folder, jib));
      } else if (Files.isRegularFile(Path.of(base))) {
        found.add(BaseImage.read(Path.of(base)));
      } else {
        for (String architecture : request.architectures()) {
          said.accept("Pulling %s for %s.".formatted(base, architecture));
          found.add(BaseImage.pull(base, architecture, folder, jib));
        }
      }
    }
    return found;
  }

  private void sayWhatToDoNext(String registry, List<String> names, List<BaseImage> bases) {
    if (bases.size() > 1) {
      said.accept("Combine each program's images into a multi-architecture image:");
      for (String name : names) {
        String image = "%s/clusterapi/capi-%s:%s".formatted(registry, name, version);
        said.accept(
            "  docker buildx imagetools create -t %s %s"
                .formatted(
                    image,
                    bases.stream()
                        .map(base -> image + "-" + base.architecture())
                        .collect(Collectors.joining(" "))));
      }
    }
    said.accept("For your kustomization.yaml:\nimages:");
    for (String name : names) {
      String image = "clusterapi/capi-" + name;
      said.accept("- {name: %s, newName: %s/%s}".formatted(image, registry, image));
    }
  }

  private void make(Request request, BaseImage base, Registry jib, String tag)
      throws IOException, InterruptedException {
    Path work = folder.resolve("work-" + base.architecture());
    delete(work);
    ClassData classes = request.classData() ? writeClassData(base, work) : null;
    Images images = new Images(classes == null ? project : classes.programs(), version, base, jib);
    Images.Target target =
        request.registry() == null ? images.files(folder) : images.pushed(request.registry(), tag);
    for (String name : request.chosenPrograms()) {
      if (name.equals("clusterctl")) {
        images.clusterctl(target);
      } else {
        images.service(name, classes == null ? Optional.empty() : classes.archive(name), target);
      }
      said.accept("capi-%s for %s".formatted(name, base.architecture()));
    }
    delete(work);
  }

  private ClassData writeClassData(BaseImage base, Path work)
      throws IOException, InterruptedException {
    Path programs = unpackPrograms(work);
    ClassData classes = new ClassData(base.unpackJava(work.resolve("base")), programs);
    Optional<String> obstacle = classes.obstacle();
    if (obstacle.isPresent()) {
      said.accept(
          "The images for %s will start more slowly, because they have no class-data archives: %s."
              .formatted(base.architecture(), obstacle.get()));
    } else {
      said.accept(
          "Running all programs once with the base image's Java, to create their"
              + " class-data archives.");
      Path log = folder.resolve("class-data.log");
      if (!classes.write(log)) {
        throw new Failure(
            "The management plane's programs failed to run with the base image's Java runtime.",
            "See " + log + ".");
      }
    }
    return classes;
  }

  /** Unpacks the package and dates its jars as they are dated in the images. */
  private Path unpackPrograms(Path work) throws IOException, InterruptedException {
    Files.createDirectories(work);
    Path unpacked = work.resolve("capi-" + version);
    if (ProgramFiles.isPackage(project)) {
      Files.createDirectories(unpacked);
      run(
          "cp",
          "-a",
          project + "/capi",
          project + "/programs",
          project + "/clusterctl",
          unpacked + "/");
    } else {
      Path file = project.resolve("target/capi-" + version + ".tar.gz");
      run("tar", "-xzf", file.toString(), "-C", work.toString());
    }
    try (Stream<Path> files = Files.walk(unpacked)) {
      for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).toList()) {
        Files.setLastModifiedTime(jar, FileTime.from(Images.DATE));
      }
    }
    return unpacked;
  }

  private static void run(String... command) throws IOException, InterruptedException {
    int code = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (code != 0) {
      throw new Failure("%s failed.".formatted(String.join(" ", command)), "");
    }
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
