package org.farkas.app.project.buildsystem;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.ProjectFiles;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The ways to add a test to a Meson project, the best one first.
 *
 * @param folder that of the main build file, from the root
 */
@NullMarked
record MesonBlocks(Path root, Path folder, TestProgram test) {
  private static final int MAX_TARGETS = 4;
  private static final Pattern LIBRARY =
      Pattern.compile(
          "(?m)^\\s*(\\w+)\\s*=\\s*(declare_dependency|(?:\\w+_)?librar(?:y|ies))\\s*\\(\\s*(?:'([^']*)')?");
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?m)^\\s*(\\w+)\\s*=\\s*dependency\\s*\\(\\s*'([^']*)'");
  private static final Pattern SWITCH =
      Pattern.compile(
          "option\\s*\\(\\s*'((?:(?:build|enable|with|unit)[-_]?)?test(?:s|ing)?)'[^)]*?type\\s*:\\s*'(boolean|feature)'");

  private String texts(String... names) {
    return Stream.of(names)
        .flatMap(name -> ProjectFiles.below(root.resolve(folder), name).stream())
        .filter(it -> !root.relativize(it).startsWith(folder.resolve("subprojects")))
        .map(it -> ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
        .collect(Collectors.joining("\n"));
  }

  List<BuildBlock> all() {
    String text = texts(MesonBuild.FILE_NAME);
    Optional<MatchResult> option =
        SWITCH.matcher(texts("meson.options", "meson_options.txt")).results().findFirst();
    boolean isFeature = option.filter(it -> it.group(2).equals("feature")).isPresent();
    String condition =
        option
            .map(
                it ->
                    (isFeature ? "not get_option('%s').disabled()" : "get_option('%s')")
                        .formatted(it.group(1)))
            .orElse("not meson.is_subproject()");
    Function<Boolean, List<String>> arguments =
        on ->
            option.stream()
                .map(
                    it ->
                        "-D%s=%s"
                            .formatted(it.group(1), isFeature ? (on ? "enabled" : "disabled") : on))
                .toList();
    Optional<String> framework =
        test.framework()
            .flatMap(
                name ->
                    DEPENDENCY
                        .matcher(text)
                        .results()
                        .filter(it -> name.matcher(it.group(2)).find())
                        .map(it -> it.group(1))
                        .findFirst());

    List<MatchResult> targets =
        LIBRARY
            .matcher(text)
            .results()
            .sorted(
                Comparator.comparingInt(
                    it -> isDependency(it) ? 1 : test.library().equals(it.group(3)) ? 0 : 2))
            .limit(MAX_TARGETS)
            .toList();
    List<BuildBlock> all = new ArrayList<>();
    Path file = folder.resolve(MesonBuild.FILE_NAME);
    for (MatchResult target : targets) {
      framework
          .map(it -> block(condition, target, List.of(it)))
          .ifPresent(it -> all.add(new BuildBlock(file, it, true, arguments.apply(true), it)));
    }
    targets.forEach(
        it ->
            all.add(
                new BuildBlock(
                    file,
                    block(condition, it, List.of()),
                    false,
                    arguments.apply(false),
                    block("true", it, List.of()))));
    return all;
  }

  private static boolean isDependency(MatchResult target) {
    return target.group(2).equals("declare_dependency");
  }

  private String block(String condition, MatchResult target, List<String> frameworks) {
    List<String> dependencies =
        Stream.concat(
                Stream.of(target.group(1)).filter(_ -> isDependency(target)), frameworks.stream())
            .toList();
    List<String> lines = new ArrayList<>();
    lines.add("if " + condition);
    lines.add(
        "  test('%1$s', executable('%1$s', %2$s,".formatted(test.name(), quoted(test.source())));
    if (!isDependency(target)) {
      lines.add("    link_with: %s,".formatted(target.group(1)));
    }
    if (!dependencies.isEmpty()) {
      lines.add("    dependencies: %s,".formatted(dependencies));
    }
    if (test.language() == Language.C && !test.standard().isEmpty()) {
      lines.add("    override_options: ['c_std=gnu%s'],".formatted(test.standard()));
    }
    lines.add(
        "    include_directories: include_directories(%s)))"
            .formatted(
                test.includeFolders().stream()
                    .map(this::quoted)
                    .collect(Collectors.joining(", "))));
    lines.add("endif");
    return test.marked(lines);
  }

  private String quoted(Path path) {
    String text = root.resolve(folder).relativize(root.resolve(path)).toString();
    return "'" + (text.isEmpty() ? "." : text.replaceAll("['\\\\]", "\\\\$0")) + "'";
  }
}
