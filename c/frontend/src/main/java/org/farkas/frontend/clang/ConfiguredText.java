package org.farkas.frontend.clang;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.base.ToolRun;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.farkas.frontend.clang.text.UserLines;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** What a file means with one set of flags, to compare the configurations of a build. */
@NullMarked
public record ConfiguredText(UserLines lines, List<String> semantics) {
  /** The flags that change the meaning of the same text. */
  private static final Pattern OF_SEMANTICS =
      Pattern.compile(
          "-m(32|64)|-f(no-)?((un)?signed-char|short-(enums|wchar)|wrapv|strict-(aliasing|overflow)"
              + "|pack-struct.*|exceptions|delete-null-pointer-checks)");

  /**
   * Preprocesses a file, as far as that works.
   *
   * @throws DiagnosticException if the flags are wrong
   */
  public static ConfiguredText of(Path file, List<String> given, Path scratch) throws IOException {
    ClangFlags flags = ClangFlags.withToolchain(Language.of(file), given);
    Path clang = flags.toolchain().clang();
    ToolRun run =
        ClangFrontEnd.driver(Language.of(file), clang, scratch)
            .directives(clang, file, flags.original());
    List<String> semantics = new ArrayList<>();
    flags.original().stream().filter(OF_SEMANTICS.asMatchPredicate()).forEach(semantics::add);
    flags.target().map(CrossTarget::name).ifPresent(semantics::add);
    flags.proofObstacle().ifPresent(semantics::add);
    semantics.add(flags.replaced().toString());
    semantics.add(flags.floats().name());
    semantics.add(flags.toolchain().identity());
    return new ConfiguredText(UserLines.of(run.output()), semantics);
  }

  /** The names of files do not count, because each build may generate its own copy of a header. */
  public boolean isSameCode(ConfiguredText other) {
    return Set.copyOf(semantics).equals(Set.copyOf(other.semantics)) && code().equals(other.code());
  }

  private List<String> code() {
    return lines.code().values().stream().map(each -> String.join("", each.values())).toList();
  }
}
