package org.farkas.source;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What Farkas defines in place of the rest of a C++ program.
 *
 * @param declarations of fakes and callbacks, by name
 * @param variables the definitions of plain variables that the file only declares, by symbol
 */
@NullMarked
public record CppDoubles(
    Map<String, String> declarations, List<CppStub> stubs, Map<String, String> variables) {
  public static final CppDoubles NONE = new CppDoubles(Map.of(), List.of(), Map.of());
}
