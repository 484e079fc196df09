package io.clusterapi.local.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The loader of an image finds each library without the ld.so.cache of this machine. */
class LibraryPlacesTest {
  @Test
  void librariesOfOtherDirectoriesMoveBesideTheCLibrary() {
    String listed =
        """
        /server/bin/initdb:
        \tlinux-vdso.so.1 (0x00007ff907e05000)
        \tlibicuuc.so.60 => /server/bin/../lib/libicuuc.so.60 (0x00007fdd23400000)
        \tlibstdc++.so.6 => /compiler/lib/libstdc++.so.6 (0x00007fdd20800000)
        \tlibc.so.6 => /lib/gnu/libc.so.6 (0x00007ff90621e000)
        \t/lib64/ld-linux-x86-64.so.2 (0x00007ff907e07000)
        """;

    assertThat(MachineFiles.placeLibraries(listed, library -> !library.startsWith("/server")))
        .containsOnly(
            entry("/lib/gnu/libstdc++.so.6", Path.of("/compiler/lib/libstdc++.so.6")),
            entry("/lib/gnu/libc.so.6", Path.of("/lib/gnu/libc.so.6")),
            entry("/lib64/ld-linux-x86-64.so.2", Path.of("/lib64/ld-linux-x86-64.so.2")));
  }
}
