package org.farkas.emit;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.source.FunctionInfo;

/**
 * What emitted files bring along declares functions of the C library ({@code extern void (exit)(int
 * status);}). A source may declare these itself, with other types ({@code void exit(void)}), and C
 * allows one type for a name. There the file's own declarations get names of their own, which lead
 * the linker to the library's.
 */
final class LibraryDeclarations {
  private static final Pattern DECLARATION =
      Pattern.compile("^extern [^;()]*\\((?<name>\\w+)\\)\\([^;]*\\);$", Pattern.MULTILINE);

  private LibraryDeclarations() {}

  /** The text of an emitted file, in which no declaration contradicts the source's. */
  static String apart(String text, EmissionRequest request) {
    // The source knows the replaced allocation functions by other names already.
    Set<String> renamed = new HashSet<>(ReplacedFunctions.of(request).allocators());
    return DECLARATION
        .matcher(text)
        .replaceAll(
            found -> {
              String name = found.group("name");
              boolean declared =
                  request.source().function(name).filter(each -> only(each, request)).isPresent();
              return Matcher.quoteReplacement(
                  declared && renamed.add(name) ? renamed(found.group(), name) : found.group());
            });
  }

  /** Whether the source only declares the function, and no stub stands for it. */
  private static boolean only(FunctionInfo function, EmissionRequest request) {
    return !function.defined()
        && !function.fromSystemHeader()
        && !request.stubs().contains(function.name());
  }

  private static String renamed(String declaration, String name) {
    String own = OwnNames.mark("farkas_library_" + name);
    return "#define %s %s\n%s __asm__(\"%s\");"
        .formatted(name, own, declaration.substring(0, declaration.length() - 1), name);
  }
}
