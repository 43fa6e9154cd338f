package org.farkas.emit;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.stubs.ReplacedFunctions;
import org.farkas.emit.stubs.SummaryText;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Helper;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** The functions that a suite calls in place of {@code malloc} and its relatives. */
@NullMarked
final class AllocationWrappers {
  private AllocationWrappers() {}

  static String of(EmissionRequest request) {
    ReplacedFunctions replaced = ReplacedFunctions.of(request);
    String text =
        of(
            Stream.concat(replaced.allocators().stream(), SummaryText.wrappers(request).stream())
                .distinct()
                .toList());
    for (String name : replaced.allocators()) {
      if (request.source().function(name).filter(each -> !each.fromSystemHeader()).isPresent()) {
        text = labelled(text, name);
      }
    }
    return text;
  }

  /** Whether the source takes all allocation functions that it uses from the library's headers. */
  static boolean areUsual(EmissionRequest request) {
    return ReplacedFunctions.ALLOCATORS.stream()
        .allMatch(
            name ->
                !request.source().otherFunctions().contains(name)
                    && !request.stubs().contains(name)
                    && request
                        .source()
                        .function(name)
                        .map(FunctionInfo::fromSystemHeader)
                        .orElse(true));
  }

  /**
   * The wrappers of these functions, for a source that takes their declarations from the library.
   */
  static String of(List<String> allocators) {
    CodeText out = new CodeText().raw(Helper.read("allocations.c"));
    allocators.forEach(name -> out.blank().raw(Helper.read("allocation/" + name + ".c")));
    return out.blank().toString();
  }

  /**
   * The source's own prototype declares the wrapper, perhaps with other types. So the definition
   * has another name, and only the linker joins the two.
   */
  private static String labelled(String text, String name) {
    String symbol = OwnNames.mark("farkas_" + name);
    String own = OwnNames.mark("farkas_wrapped_" + name);
    return Pattern.compile("(?m)^\\w.*" + own + "\\(.*\\)$")
        .matcher(text.replace(symbol + "(", own + "("))
        .replaceFirst(
            head ->
                Matcher.quoteReplacement(
                    "%1$s __asm__(\"%2$s\");\n%1$s".formatted(head.group(), symbol)));
  }
}
