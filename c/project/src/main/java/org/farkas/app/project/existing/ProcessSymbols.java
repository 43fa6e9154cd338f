package org.farkas.app.project.existing;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.replay.run.SymbolTable;
import org.farkas.testcase.recorded.RecordedMemory;
import org.jspecify.annotations.NullMarked;

/** Names the addresses of a test process, from its memory map and the symbols of its files. */
@NullMarked
final class ProcessSymbols {
  /** The line of a file's first page in {@code /proc/self/maps}. */
  private static final Pattern FIRST_PAGE =
      Pattern.compile("(?m)^(\\p{XDigit}+)-\\S+ \\S+ 0+ \\S+ \\d+ +(/.*)$");

  /** No file is mapped further. */
  private static final long MAX_IMAGE_BYTES = 1L << 28;

  private final NavigableMap<Long, String> files = new TreeMap<>();
  private final Map<String, Optional<SymbolTable>> tables;

  /**
   * Reads a map.
   *
   * @param tables those that were read already, by file
   */
  ProcessSymbols(String maps, Map<String, Optional<SymbolTable>> tables) {
    this.tables = tables;
    FIRST_PAGE
        .matcher(maps)
        .results()
        .forEach(line -> files.put(Long.parseUnsignedLong(line.group(1), 16), line.group(2)));
  }

  /** Only the symbols of a program with fixed addresses. */
  ProcessSymbols(Path program) {
    this("", new HashMap<>());
    files.put(0L, program.toString());
  }

  Optional<RecordedMemory.Symbol> at(long address) {
    Map.Entry<Long, String> file = files.floorEntry(address);
    if (file == null || address - file.getKey() > MAX_IMAGE_BYTES) {
      return Optional.empty();
    }
    return tables
        .computeIfAbsent(file.getValue(), name -> SymbolTable.ofAnyFile(Path.of(name)))
        .flatMap(
            table -> {
              long inFile = address - (table.relocatable() ? file.getKey() : 0);
              return table
                  .at(inFile)
                  .map(
                      each ->
                          new RecordedMemory.Symbol(
                              each.name(), inFile - each.address(), each.sizeBytes()));
            });
  }
}
