package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.cli.release.CommandDocuments;
import org.farkas.testing.Modules;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every option and command that a text of the tool names exists on its command line. */
public class MessageOptionsTest {
  public static final String OPTION = "(?<![^\\s'`(>])(--[a-z][a-z0-9-]*)";
  public static final String COMMAND = "(?:^|[\\s'`>])farkas ([a-z]+)";

  /** Texts that run another program, or give advice about one. */
  private static final Pattern OTHER_PROGRAMS =
      Pattern.compile(
          "pkg-config|git (rm|fetch|submodule) |ctest |cmake --build|meson test"
              + " --|sha256sum|--gtest_|compile it with"
              + " --release|--enable-preview|--driver-mode|--specs=|-- --target=|CFLAGS");

  /** The string constants with several words, and the templates of the report. */
  private static final List<String> TEXTS = new ArrayList<>();

  @BeforeAll
  static void readTexts() throws IOException {
    for (Path file : Modules.files("target/classes/org/farkas")) {
      if (file.toString().endsWith(".mustache")) {
        TEXTS.add(Files.readString(file));
      } else if (file.toString().endsWith(".class")) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof Utf8Entry text && text.stringValue().contains(" ")) {
            TEXTS.add(text.stringValue());
          }
        }
      }
    }
  }

  /** The texts in which the pattern's group matches an unknown word. */
  public static List<String> unknown(List<String> texts, String regex, Set<String> known) {
    Pattern pattern = Pattern.compile(regex);
    assertThat(texts).anyMatch(pattern.asPredicate());
    return texts.stream()
        .filter(OTHER_PROGRAMS.asPredicate().negate())
        .filter(
            text -> pattern.matcher(text).results().anyMatch(it -> !known.contains(it.group(1))))
        .toList();
  }

  public static Set<String> options() throws ReflectiveOperationException {
    CommandLine program = CommandDocuments.program();
    Set<String> options = new HashSet<>(program.getCommandSpec().optionsMap().keySet());
    program
        .getSubcommands()
        .values()
        .forEach(each -> options.addAll(each.getCommandSpec().optionsMap().keySet()));
    return options;
  }

  public static Set<String> commands() throws ReflectiveOperationException {
    Set<String> commands = new HashSet<>(CommandDocuments.program().getSubcommands().keySet());
    commands.add("help");
    return commands;
  }

  @Test
  void everyOptionExists() throws ReflectiveOperationException {
    assertThat(unknown(TEXTS, OPTION, options())).isEmpty();
  }

  /** Messages say "run 'farkas replay'", so that must be a whole command. */
  @Test
  void commandsThatAdviceGivesAloneNeedNoArgument() throws ReflectiveOperationException {
    for (String name : List.of("replay", "report", "doctor")) {
      CommandLine command = CommandDocuments.program().getSubcommands().get(name);
      assertThat(command.getCommandSpec().requiredArgs()).as(name).isEmpty();
    }
  }

  @Test
  void everyCommandExists() throws ReflectiveOperationException {
    assertThat(unknown(TEXTS, COMMAND, commands())).isEmpty();
  }
}
