package org.farkas.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.fixtures.Programs.CHECKOUT;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Markdown page, for the tests of the manual.
 *
 * @param name the path from the top of the checkout
 */
public record ManualPage(String name, String text) {
  static final String CI_PAGE = "docs/guides/projects-and-ci.md";

  private static final Pattern FENCED = Pattern.compile("(?ms)^( *)```(\\S*)\\n(.*?)^ *```$");
  private static final Pattern CODE_SPAN = Pattern.compile("(?s)(`+)(.+?)\\1");
  private static final Pattern LINK = Pattern.compile("(?m)(?:\\]\\(|^\\[[^\\]]+\\]: +)([^)\\s]+)");
  private static final Pattern FILE_NAME =
      Pattern.compile("(?:#|//) ((?:\\w[\\w.-]*/)*\\w[\\w.-]*\\.\\w+)\\n");

  /** A command of a {@code console} block, and the output that the page shows for it. */
  record Step(String command, String output) {}

  /** A fenced block. */
  record Block(String language, String text) {
    /** The file that the block shows, if its first line is a comment with only a relative path. */
    Optional<String> file() {
      Matcher name = FILE_NAME.matcher(text);
      return name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty();
    }

    List<Step> steps() {
      List<Step> steps = new ArrayList<>();
      if (language.equals("console")) {
        assertThat(text).startsWith("$ ");
        for (String step : text.substring(2).split("(?m)^\\$ ", -1)) {
          int end = step.indexOf('\n');
          steps.add(new Step(step.substring(0, end), step.substring(end + 1)));
        }
      }
      return steps;
    }
  }

  public static ManualPage read(String name) throws IOException {
    return new ManualPage(name, Files.readString(CHECKOUT.resolve(name)));
  }

  /** Every page of a checkout or an unpacked archive. */
  public static List<ManualPage> all(Path root) throws IOException {
    List<ManualPage> pages = new ArrayList<>();
    for (Path file : sources(root)) {
      if (file.toString().endsWith(".md")) {
        pages.add(new ManualPage(root.relativize(file).toString(), Files.readString(file)));
      }
    }
    return pages;
  }

  /** The files outside hidden folders and the output of builds and runs. It needs no Git. */
  static List<Path> sources(Path root) throws IOException {
    List<Path> files = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            String name = root.relativize(folder).getFileName().toString();
            boolean built = name.equals("target") && Files.exists(folder.resolveSibling("pom.xml"));
            return built || name.matches("\\.(?!ci$).*|\\w+-out")
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return files.stream().sorted().toList();
  }

  /** The names of the pages whose commands {@link ManualTest} runs. */
  static List<String> withCommands() throws IOException {
    try (Stream<Path> files = Files.walk(CHECKOUT.resolve("docs"))) {
      Stream<String> guides =
          files
              .map(file -> CHECKOUT.relativize(file).toString())
              .filter(name -> name.matches("docs/guides/.*\\.md"))
              .sorted();
      return Stream.concat(
              Stream.of("README.md", "docs/tutorial.md", "docs/verdicts-and-proofs.md"), guides)
          .toList();
    }
  }

  List<Block> blocks() {
    return FENCED
        .matcher(text)
        .results()
        .map(it -> new Block(it.group(2), it.group(3).indent(-it.group(1).length())))
        .toList();
  }

  /** The blocks that define a CI job named {@code farkas}. */
  List<Block> ciJobs() {
    return blocks().stream()
        .filter(_ -> name.equals(CI_PAGE) || name.equals("docs/guides/checking-a-change.md"))
        .filter(block -> block.language().equals("yaml"))
        .filter(block -> block.text().lines().anyMatch(line -> line.strip().equals("farkas:")))
        .toList();
  }

  /** The only {@code sh} block that contains the text. */
  public String script(String part) {
    List<String> scripts =
        blocks().stream()
            .filter(block -> block.language().equals("sh") && block.text().contains(part))
            .map(Block::text)
            .toList();
    assertThat(scripts).as("sh blocks of %s with '%s'", name, part).hasSize(1);
    return scripts.getFirst();
  }

  /** The text without its fenced blocks. */
  String prose() {
    return FENCED.matcher(text).replaceAll("");
  }

  List<String> codeSpans() {
    return CODE_SPAN.matcher(prose()).results().map(span -> span.group(2).strip()).toList();
  }

  /** The relative links to a file or a heading that is missing below {@code root}. */
  public List<String> deadLinks(Path root) throws IOException {
    List<String> dead = new ArrayList<>();
    for (String link : links()) {
      String[] parts = link.split("#", 2);
      Path file = parts[0].isEmpty() ? root.resolve(name) : root.resolve(target(link));
      if (!Files.exists(file) || (parts.length == 2 && !anchors(file).contains(parts[1]))) {
        dead.add(name + ": " + link);
      }
    }
    return dead;
  }

  List<String> links() {
    return LINK.matcher(CODE_SPAN.matcher(prose()).replaceAll(""))
        .results()
        .map(link -> link.group(1))
        .filter(link -> !link.matches("[a-z]+:.*"))
        .toList();
  }

  /** The path of a link's file from the top of the checkout. */
  Path target(String link) {
    return link.startsWith("#")
        ? Path.of(name)
        : Path.of(name).resolveSibling(link.replaceFirst("#.*", "")).normalize();
  }

  /** The anchors that GitHub gives to the headings. It numbers those that repeat. */
  private static List<String> anchors(Path file) throws IOException {
    List<String> anchors = new ArrayList<>();
    String prose = new ManualPage(file.toString(), Files.readString(file)).prose();
    for (String heading : prose.lines().filter(line -> line.matches("#+ .*")).toList()) {
      String plain =
          heading
              .replaceAll("^#+ +|\\]\\([^)]*\\)|[^\\p{L}\\p{N} _-]", "")
              .replace(' ', '-')
              .toLowerCase(Locale.ROOT);
      String anchor = plain;
      for (int number = 1; anchors.contains(anchor); number++) {
        anchor = plain + "-" + number;
      }
      anchors.add(anchor);
    }
    return anchors;
  }
}
