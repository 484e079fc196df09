package io.clusterapi.e2e.fault;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Loads the versioned classes of multi-release jars in another process. Before Java 24, a JVM
 * crashes if it loads such a class from a class-data archive while an agent transforms classes
 * (JDK-8343427).
 */
public final class VersionedClasses {
  private static final Pattern VERSIONED = Pattern.compile("META-INF/versions/\\d+/(.+)\\.class");

  private VersionedClasses() {}

  /** Runs this class in the process, as an agent that transforms nothing. */
  static void loadIn(VirtualMachine process) throws Exception {
    String name = VersionedClasses.class.getName();
    String entry = name.replace('.', '/') + ".class";
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", name);
    Path jar = Files.createTempFile("versioned-classes", ".jar");
    jar.toFile().deleteOnExit();
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        InputStream bytes = VersionedClasses.class.getResourceAsStream("/" + entry)) {
      out.putNextEntry(new JarEntry(entry));
      bytes.transferTo(out);
    }
    process.loadAgent(jar.toString());
  }

  /** The entry point in the other process. */
  public static void agentmain(String unused) throws IOException {
    for (URL manifest : Collections.list(ClassLoader.getSystemResources(JarFile.MANIFEST_NAME))) {
      if (manifest.openConnection() instanceof JarURLConnection connection) {
        connection.setUseCaches(false);
        try (JarFile jar = connection.getJarFile()) {
          jar.stream()
              .map(entry -> VERSIONED.matcher(entry.getName()))
              .filter(Matcher::matches)
              .forEach(entry -> load(entry.group(1).replace('/', '.')));
        }
      }
    }
  }

  private static void load(String name) {
    try {
      Class.forName(name, false, ClassLoader.getSystemClassLoader());
    } catch (ClassNotFoundException | LinkageError expected) {
      // The class needs a newer Java or an absent library, so no archive contains it.
    }
  }
}
