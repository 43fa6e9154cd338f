package org.farkas.frontend.clang.dialect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.NativeLibraries;
import org.farkas.base.Resources;
import org.jspecify.annotations.NullMarked;

/** The headers that stand in for those of a target's toolchain. */
@NullMarked
final class HostHeaders {
  static final String INTRINSICS = "farkas_intrinsics.h";
  static final String AVR_REGISTERS = "farkas_avr.h";
  private static final String AVR_LIBRARY = "farkas_avr_library.h";
  static final String ASSEMBLY = "farkas_assembly.h";

  private static final SortedMap<String, String> TEXTS = texts();

  private HostHeaders() {}

  private static SortedMap<String, String> texts() {
    SortedMap<String, String> texts = new TreeMap<>();
    texts.put(INTRINSICS, Resources.text(HostHeaders.class, INTRINSICS));
    texts.put(ASSEMBLY, Resources.text(HostHeaders.class, ASSEMBLY));
    texts.put(AVR_REGISTERS, Resources.text(HostHeaders.class, AVR_REGISTERS));
    texts.put(AVR_LIBRARY, Resources.text(HostHeaders.class, AVR_LIBRARY));
    for (String name :
        List.of("avr/interrupt.h", "avr/pgmspace.h", "util/atomic.h", "util/delay.h")) {
      texts.put(name, "#include <" + AVR_LIBRARY + ">\n");
    }
    texts.put("sys/reent.h", Resources.text(HostHeaders.class, "reent.h"));
    Map.of(
            "reent.h", "sys/reent.h",
            "newlib.h", "stddef.h",
            "_ansi.h", "stddef.h",
            "machine/endian.h", "endian.h",
            "sys/_stdint.h", "stdint.h",
            "sys/_types.h", "sys/types.h",
            "intrinsics.h", INTRINSICS,
            "cmsis_compiler.h", INTRINSICS,
            "cmsis_gcc.h", INTRINSICS)
        .forEach((name, other) -> texts.put(name, "#include <" + other + ">\n"));
    return texts;
  }

  /** A header as suites get it: on a board, it gives way to newlib's own. */
  static String delivered(String name, String text) {
    return name.matches("(sys|machine)/.*|reent.h|newlib.h|_ansi.h")
        ? "#if !defined(__unix__) && __has_include_next(<%1$s>)\n#include_next <%1$s>\n#else\n%2$s#endif\n"
            .formatted(name, text)
        : text;
  }

  static boolean has(String header) {
    return TEXTS.containsKey(header);
  }

  static boolean declaresIntrinsic(String name) {
    return Pattern.compile("[ (]" + Pattern.quote(name) + "[(,]")
            .matcher(TEXTS.getOrDefault(INTRINSICS, ""))
            .find()
        && name.startsWith("__");
  }

  /** The folder in the cache that holds them. */
  static synchronized Path folder() {
    ContentHash hash = new ContentHash();
    TEXTS.forEach((name, text) -> hash.add(name).add(text));
    Path folder =
        NativeLibraries.cacheDirectory()
            .resolve("headers")
            .resolve(hash.toString().substring(0, 16))
            .normalize();
    try {
      for (Map.Entry<String, String> header : TEXTS.entrySet()) {
        Path file = folder.resolve(header.getKey());
        if (!Files.isRegularFile(file) || Files.size(file) != header.getValue().length()) {
          Files.createDirectories(file.resolveSibling(""));
          Path part = file.resolveSibling(ProcessHandle.current().pid() + ".part");
          Files.writeString(part, header.getValue(), StandardCharsets.ISO_8859_1);
          Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        }
      }
      return folder;
    } catch (IOException e) {
      throw DiagnosticException.resources(
          "cache-not-writable",
          "can't write headers into " + folder + ": " + e.getMessage(),
          "set FARKAS_CACHE to a writable folder with enough free space");
    }
  }
}
