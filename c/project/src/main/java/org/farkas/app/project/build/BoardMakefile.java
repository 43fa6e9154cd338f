package org.farkas.app.project.build;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.board.BuiltInBoard;
import org.farkas.base.Resources;
import org.farkas.emit.syntax.HelperText;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The rules that the {@link Makefile} uses with a cross-compiler, and their start-up files. */
@NullMarked
final class BoardMakefile {
  static final String PATH = BuiltInBoard.FOLDER + "/board.mk";

  /** The lines that choose these rules. The rules for this machine and an endif follow them. */
  static final String SWITCH =
      """
      # A cross-compiler builds for a board: make test CC=arm-none-eabi-gcc
      MACHINE := $(shell $(CC) -dumpmachine 2>/dev/null)
      ifneq ($(filter %%-eabi %%-eabihf %%-elf avr msp430,$(MACHINE)),)
      include %s
      else
      """
          .formatted(PATH);

  private BoardMakefile() {}

  /** Whether a suite is plain C. */
  static boolean runsOnBoards(SuiteBuild suite) {
    return suite.parts().getFirst().source().endsWith(".c")
        && !suite.cpp()
        && suite.pkgConfig().isEmpty()
        && !suite.needsUnity();
  }

  /** The texts by their paths in the tests folder. */
  static Map<String, String> files(List<SuiteBuild> all) {
    List<SuiteBuild> suites =
        all.stream().filter(BoardMakefile::runsOnBoards).map(SuiteBuild::forBoard).toList();
    Map<String, String> files = new TreeMap<>();
    StringBuilder boards = new StringBuilder();
    List<String> flags = suites.stream().flatMap(suite -> suite.flags().stream()).toList();
    for (BuiltInBoard board : BuiltInBoard.values()) {
      files.putAll(board.files());
      boards.append(
          """
          ifeq ($(MACHINE),%s)
          BOARD_FLAGS = %s
          BOARD_SOURCES = %s
          BOARD_LINK = %s
          SUITE_FLAGS =%s
          RUN ?= timeout 300 %s
          endif
          """
              .formatted(
                  board.compiler().replaceFirst("-gcc$", ""),
                  board.flags(),
                  board.source(),
                  board.linkFlags(),
                  Makefile.words(board.flagsBefore(flags)),
                  board.runCommand()));
    }
    StringBuilder out =
        new StringBuilder(
            HelperText.filled(
                Resources.text(BoardMakefile.class, "board.mk"),
                Map.of(
                    "boards", boards.toString(),
                    "images", names(suites.stream(), ".elf"),
                    "hostOnly", names(all.stream().filter(each -> !runsOnBoards(each)), ""))));
    out.append(Makefile.copiesRule(suites));
    suites.forEach(suite -> rules(suite, out));
    files.put(PATH, out.toString());
    return files;
  }

  private static String names(Stream<SuiteBuild> suites, String suffix) {
    return suites.map(suite -> " " + suite.program() + suffix).collect(Collectors.joining());
  }

  private static void rules(SuiteBuild suite, StringBuilder out) {
    List<String> objects = new ArrayList<>();
    for (SuiteBuild.Part part : suite.parts()) {
      String object =
          "$(OBJ)/" + suite.program() + (objects.isEmpty() ? "" : "-" + objects.size()) + ".o";
      objects.add(object);
      out.append(
          """

          %s: Makefile %s | $(OBJ)/start
          \t$(CC) $(BOARD_FLAGS) $(SUITE_FLAGS) $(CFLAGS)%s $(filter -O%%,$(CFLAGS)) -MMD -MP -c %s -o $@
          """
              .formatted(
                  object,
                  PATH,
                  Makefile.flags(suite.flagsOf(part), false, false),
                  Makefile.word(part.source())));
    }
    out.append(
        "%s.elf: %s $(START)\n\t$(CC) $(BOARD_FLAGS) $(CFLAGS) $(BOARD_LINK) $(LDFLAGS) -o $@ $^%s\n"
            .formatted(
                suite.program(), String.join(" ", objects), Makefile.words(suite.libraries())));
  }
}
