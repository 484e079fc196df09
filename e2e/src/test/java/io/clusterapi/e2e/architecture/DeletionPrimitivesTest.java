package io.clusterapi.e2e.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.provider.driver.PartDriver;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Objects and cloud resources are destroyed only behind their guards (ADR 0094). */
class DeletionPrimitivesTest {
  private static final Path ROOT =
      Path.of(System.getProperty("capi.root", "..")).toAbsolutePath().normalize();
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  /**
   * @param member a method, a field, or the constructor
   * @param callers classes, or single methods, by their simple names
   */
  private record Primitive(Class<?> type, String member, Set<String> callers) {
    boolean isUsedBy(JavaAccess<?> access) {
      return access.getName().equals(member) && access.getTargetOwner().isAssignableTo(type);
    }
  }

  private static final List<Primitive> PRIMITIVES =
      List.of(
          new Primitive(WorkingSnapshot.class, "delete", Set.of("RoundEffects.delete")),
          new Primitive(
              ResourceStore.class,
              "delete",
              Set.of("DeleteHandler.write", "DeletionGuard.review", "ResourceStore.delete")),
          new Primitive(
              SystemMetadata.class,
              "dying",
              Set.of(
                  "WorkingSnapshot.delete",
                  "SqlResourceStore.delete",
                  "MoveTransitions.adopting",
                  "SystemMetadata.dying")),
          new Primitive(
              Transition.ResourceWrite.class,
              "<init>",
              Set.of(
                  "RoundWrites",
                  "SqlResourceStore",
                  "MoveTransitions",
                  "PausedCondition",
                  "Transition")),
          new Primitive(PartDriver.class, "delete", Set.of("PartOperations.delete")),
          // The survey passes this request only to the drivers' lists.
          new Primitive(PartRequests.class, "ofDeletion", Set.of("DeletionSurvey.attempt")),
          // Rehearsal and PartSurvey only look resources up.
          new Primitive(
              PartRequest.class,
              "<init>",
              Set.of("PartGraph", "PartRequest", "PartRequests", "Rehearsal", "PartSurvey")));

  /** Each method bypasses a guard. */
  static final class Planted {
    private Planted() {}

    static Object inARound(WorkingSnapshot snapshot) {
      return snapshot.delete("uid");
    }

    static Function<String, ?> byReference(WorkingSnapshot snapshot) {
      return snapshot::delete;
    }

    static Function<StoredResource, ?> inALambda(ResourceStore store) {
      return object -> store.delete(object, List.of());
    }

    static Object inACloud(PartDriver driver, PartTry attempt) {
      return driver.delete(attempt, "id");
    }
  }

  @Test
  void onlyTheGuardsUseThePrimitives() {
    JavaClasses classes =
        new ClassFileImporter()
            .importPaths(listClasses(ROOT).filter(DeletionPrimitivesTest::mayUseOne).toList());

    assertThat(findBypasses(classes))
        .as("deletions that bypass a guard: plan an Effect.Delete, or drop the part from the plan")
        .isEmpty();
    assertThat(PRIMITIVES)
        .as("each primitive still exists under its name")
        .allMatch(primitive -> listAccesses(classes).anyMatch(primitive::isUsedBy));
  }

  @Test
  void aPlantedDeletionIsFound() {
    assertThat(findBypasses(new ClassFileImporter().importClasses(Planted.class)))
        .containsExactly(
            "DeletionPrimitivesTest.byReference uses WorkingSnapshot.delete",
            "DeletionPrimitivesTest.inACloud uses PartDriver.delete",
            "DeletionPrimitivesTest.inALambda uses ResourceStore.delete",
            "DeletionPrimitivesTest.inARound uses WorkingSnapshot.delete");
  }

  private static Set<String> findBypasses(JavaClasses classes) {
    Set<String> found = new TreeSet<>();
    for (JavaAccess<?> access : listAccesses(classes).toList()) {
      for (Primitive primitive : PRIMITIVES) {
        if (primitive.isUsedBy(access)) {
          String type = findOutermost(access.getOriginOwner()).getSimpleName();
          String method = type + "." + access.getOrigin().getName();
          if (!primitive.callers().contains(type) && !primitive.callers().contains(method)) {
            found.add(
                "%s uses %s.%s"
                    .formatted(method, primitive.type().getSimpleName(), primitive.member()));
          }
        }
      }
    }
    return found;
  }

  private static Stream<JavaAccess<?>> listAccesses(JavaClasses classes) {
    return classes.stream().flatMap(type -> type.getAccessesFromSelf().stream());
  }

  private static JavaClass findOutermost(JavaClass type) {
    return type.getEnclosingClass().map(DeletionPrimitivesTest::findOutermost).orElse(type);
  }

  private static Stream<Path> listClasses(Path module) {
    try {
      Stream<Path> nested =
          MODULE
              .matcher(Files.readString(module.resolve("pom.xml")))
              .results()
              .map(match -> match.group(1))
              .distinct()
              .flatMap(name -> listClasses(module.resolve(name)));
      if (!Files.isDirectory(module.resolve("src/main/java"))) {
        return nested;
      }
      try (Stream<Path> files = Files.walk(module.resolve("target/classes"))) {
        return Stream.concat(
            nested, files.filter(file -> file.toString().endsWith(".class")).toList().stream());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A class file names each member that it uses. Importing all classes would take much longer. */
  private static boolean mayUseOne(Path file) {
    try {
      String content = Files.readString(file, StandardCharsets.ISO_8859_1);
      return PRIMITIVES.stream()
          .map(one -> one.member().equals("<init>") ? one.type().getSimpleName() : one.member())
          .anyMatch(name -> content.contains(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
