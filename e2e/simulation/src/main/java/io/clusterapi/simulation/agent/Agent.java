package io.clusterapi.simulation.agent;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import sun.misc.Unsafe;

/** The Java agent of a JVM that runs simulations. */
public final class Agent {
  static final String KERNEL = "io/clusterapi/simulation/kernel/";
  static final String REPLACEMENTS = "io/clusterapi/simulation/replacement/";

  /** All logs go through the JDK's, and Vert.x resolves names as it does under Quarkus. */
  private static final Map<String, String> LIBRARY_SETTINGS =
      Map.of(
          "org.jboss.logging.provider", "jdk",
          "slf4j.provider", "org.slf4j.jul.JULServiceProvider",
          "slf4j.internal.verbosity", "WARN",
          "vertx.disableDnsResolver", "true",
          "io.netty.leakDetection.level", "disabled");

  private static volatile Instrumentation instrumentation;

  private Agent() {}

  public static boolean isInstalled() {
    return instrumentation != null;
  }

  /** For a second agent, which a test starts. */
  public static Instrumentation instrumentation() {
    return instrumentation;
  }

  public static void premain(String arguments, Instrumentation jvm)
      throws IOException,
          ReflectiveOperationException,
          UnmodifiableClassException,
          URISyntaxException {
    instrumentation = jvm;
    fixOrderOfImmutableCollections();
    LIBRARY_SETTINGS.forEach(System::setProperty);
    Map<String, byte[]> kernel = readPackage(KERNEL);
    addToBootLoader(jvm, kernel);
    open(Object.class.getModule(), "sun.nio.ch", initialize(kernel.keySet()));

    Rewriter rewriter = new Rewriter(readRedirects());
    // This also loads all that the rewriter needs. It cannot load those classes while it runs.
    Class<?>[] loaded = findAffected(jvm, rewriter);
    jvm.addTransformer(rewriter, true);
    jvm.retransformClasses(loaded);
  }

  static Redirects readRedirects() throws IOException, URISyntaxException {
    Redirects redirects = new Redirects();
    readPackage(KERNEL).values().forEach(redirects::read);
    readPackage(REPLACEMENTS).values().forEach(redirects::read);
    return redirects;
  }

  /** Lets a module reflect on a package. */
  public static void open(Module module, String name, Module reader) {
    if (!module.isOpen(name, reader)) {
      instrumentation.redefineModule(
          module, Set.of(reader), Map.of(), Map.of(name, Set.of(reader)), Set.of(), Map.of());
    }
  }

  /** {@code Set.of} and {@code Map.of} iterate in another order in each JVM. */
  private static void fixOrderOfImmutableCollections() throws ReflectiveOperationException {
    Field instance = Unsafe.class.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    Unsafe memory = (Unsafe) instance.get(null);
    Class<?> collections = Class.forName("java.util.ImmutableCollections");
    Field salt = collections.getDeclaredField("SALT32L");
    Field reverse = collections.getDeclaredField("REVERSE");
    memory.putLong(memory.staticFieldBase(salt), memory.staticFieldOffset(salt), 0x5eed5eedL);
    memory.putBoolean(memory.staticFieldBase(reverse), memory.staticFieldOffset(reverse), false);
  }

  /** The class files of a package of this module, which is a folder or a jar. */
  private static Map<String, byte[]> readPackage(String folder)
      throws IOException, URISyntaxException {
    Path module = Path.of(Agent.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isDirectory(module)) {
      return readFolder(module, folder);
    }
    try (FileSystem jar = FileSystems.newFileSystem(module)) {
      return readFolder(jar.getPath("/"), folder);
    }
  }

  private static Map<String, byte[]> readFolder(Path root, String folder) throws IOException {
    Map<String, byte[]> classes = new LinkedHashMap<>();
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      for (Path file : files.sorted().toList()) {
        classes.put(folder + file.getFileName(), Files.readAllBytes(file));
      }
    }
    return classes;
  }

  private static void addToBootLoader(Instrumentation jvm, Map<String, byte[]> classes)
      throws IOException {
    Path file = Files.createTempFile("capi-simulation-", ".jar");
    file.toFile().deleteOnExit();
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
      for (Map.Entry<String, byte[]> entry : classes.entrySet()) {
        jar.putNextEntry(new JarEntry(entry.getKey()));
        jar.write(entry.getValue());
      }
    }
    try (JarFile jar = new JarFile(file.toFile())) {
      jvm.appendToBootstrapClassLoaderSearch(jar);
    }
  }

  /** Class loading itself reads the clock, so the kernel must be complete before the first call. */
  private static Module initialize(Set<String> files) throws ClassNotFoundException {
    Module module = null;
    for (String file : files) {
      String name = file.replace('/', '.').replaceFirst("\\.class$", "");
      // That class needs the package that is opened next.
      module = Class.forName(name, !name.endsWith("$Jdk"), null).getModule();
    }
    return module;
  }

  private static Class<?>[] findAffected(Instrumentation jvm, Rewriter rewriter)
      throws IOException {
    List<Class<?>> affected = new ArrayList<>();
    for (Class<?> type : jvm.getAllLoadedClasses()) {
      String name = type.getName().replace('.', '/');
      if (jvm.isModifiableClass(type) && type.getModule().isNamed()) {
        try (InputStream bytes = type.getModule().getResourceAsStream(name + ".class")) {
          if (bytes != null && rewriter.rewrite(name, bytes.readAllBytes()) != null) {
            affected.add(type);
          }
        }
      }
    }
    return affected.toArray(Class<?>[]::new);
  }
}
