package io.clusterapi.schemas.kafka;

import java.io.IOException;
import java.nio.file.Path;

/** Reads a file that a setting names. Callers supply it, because this module uses no other. */
@FunctionalInterface
public interface FileText {
  String read(Path file) throws IOException;
}
