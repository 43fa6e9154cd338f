package org.farkas.source.entries;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/** The functions that end the life of a structure, known by their names. */
@NullMarked
public final class Destructors {
  private static final Set<String> WORDS =
      Set.of(
          "destroy", "free", "delete", "dispose", "unref", "deinit", "uninit", "cleanup", "fini");

  /** A structure may be used again after these. */
  private static final Set<String> WEAKER_WORDS = Set.of("close", "release", "clear");

  private Destructors() {}

  public static boolean contains(FunctionInfo function) {
    boolean removesElement =
        function.parameters().size() > 1 && Constructor.isNamed(function, Set.of("delete"));
    return !(function.type().result() instanceof CType.Pointer)
        && !function.name().toLowerCase(Locale.ROOT).contains("freertos")
        && !removesElement
        && Constructor.isNamed(function, WORDS);
  }

  public static boolean mayEnd(FunctionInfo function) {
    return contains(function) || Constructor.isNamed(function, WEAKER_WORDS);
  }

  /** The public ones that take only a pointer to the structure; the likeliest is first. */
  public static List<FunctionInfo> of(CType type, SourceModel source) {
    return source.functions().stream()
        .filter(
            it ->
                it.type().parameters().size() == 1
                    && HandleTypes.writable(it.type().parameters().getFirst())
                        .filter(type::equals)
                        .isPresent())
        .filter(
            it ->
                !it.fileLocal()
                    && (it.defined() || source.otherFunctions().contains(it.name()))
                    && it.passedAsWritten()
                    && mayEnd(it))
        .sorted(
            Comparator.comparing((FunctionInfo it) -> !contains(it))
                .thenComparingInt(it -> it.name().length()))
        .toList();
  }
}
