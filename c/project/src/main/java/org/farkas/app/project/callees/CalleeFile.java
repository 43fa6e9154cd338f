package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.PlainBitcode;
import org.farkas.frontend.clang.bitcode.BitcodeReach;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.farkas.ir.Function;
import org.farkas.ir.Global;
import org.farkas.ir.Module;
import org.jspecify.annotations.NullMarked;

/** A compiled file of the project. Its code is read on demand, once. Safe for several threads. */
@NullMarked
final class CalleeFile {
  final ModuleSource source;

  /** The size of the file and its headers. The time for linking the file grows with it. */
  final long textBytes;

  private final PlainBitcode bitcode;
  private final Map<Set<String>, BitcodeReach> reaches = new ConcurrentHashMap<>();
  private final Map<String, Function> functions = new ConcurrentHashMap<>();
  private final Map<String, Global> globals = new ConcurrentHashMap<>();

  CalleeFile(ModuleSource source, PlainBitcode bitcode) {
    this.source = source;
    this.bitcode = bitcode;
    this.textBytes = bitcode.files().stream().mapToLong(each -> each.toFile().length()).sum();
  }

  BitcodeSymbols symbols() {
    return bitcode.symbols();
  }

  BitcodeReach reach(Set<String> roots) {
    return reaches.computeIfAbsent(Set.copyOf(roots), it -> BitcodeReach.of(bitcode.bitcode(), it));
  }

  /** The absolute paths of the file and its headers. */
  List<Path> files() {
    return bitcode.files();
  }

  /** Reads these definitions and all that they use in the file. */
  synchronized void read(Collection<String> names) {
    Set<String> missing = new HashSet<>(names);
    missing.removeIf(name -> functions.containsKey(name) || globals.containsKey(name));
    if (!missing.isEmpty()) {
      try {
        Module part = bitcode.read(missing, source.name() + ":");
        part.functions().forEach(functions::putIfAbsent);
        part.globals().forEach(globals::putIfAbsent);
      } catch (DiagnosticException e) {
        DebugLog.failure("reading " + source.file(), e); // they stay stubs
      }
    }
  }

  /** A function that was read; it may be a declaration. */
  Optional<Function> function(String name) {
    return Optional.ofNullable(functions.get(name));
  }

  /** A variable that was read; it may be a declaration. */
  Optional<Global> global(String name) {
    return Optional.ofNullable(globals.get(name));
  }
}
