package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Shell;
import org.farkas.emit.confine.Confinement;
import org.farkas.library.engine.Externals;
import org.farkas.library.engine.LibraryObject;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.LinkedCppSuite;
import org.farkas.library.text.RowSheet;
import org.farkas.library.text.Statements;
import org.farkas.replay.trial.SuiteBuild;
import org.jspecify.annotations.NullMarked;

/** The program with the calls that end in a fault of a C++ library. */
@NullMarked
record CppFindings(CppLibrary library) {
  /** Each finding runs in a child. Only the objects of a test lie in the checked heap. */
  private static final String CHECKED_CHILDREN =
      """
      #include <pthread.h>
      extern "C" void __farkas_test(int);
      int farkas_checks_children = pthread_atfork(0, 0, [] { __farkas_test(1); });
      """;

  /** Its text, with one byte in each char. */
  String print(SequencedMap<String, LibraryCalls> tests) {
    boolean opensFiles =
        library.main.isPresent()
            || library.linked().externals().stream().anyMatch(Externals::opensFiles);
    List<LinkedCppSuite.Body> bodies =
        tests.entrySet().stream()
            .map(
                it ->
                    new LinkedCppSuite.Body(
                        it.getKey(),
                        RowSheet.indented(
                            Statements.of(library.api(), it.getValue().inFolderIf(opensFiles))),
                        true))
            .toList();
    return LibraryCalls.asBytes(
        library.linked().suite().findings(library.api().cpp().orElseThrow(), bodies, command()));
  }

  /** How the user builds it. The file with a program's {@code main} needs its own flags. */
  private String command() {
    String program = "findings_" + library.unit;
    Optional<String> main = library.main.map(it -> library.pathOf(it.file().source()));
    List<String> commands = new ArrayList<>();
    List<String> inputs = new ArrayList<>(List.of(program + ".cpp"));
    for (SuiteBuild.Part each : library.deliveredSources()) {
      if (main.filter(each.source()::equals).isPresent()) {
        inputs.add(program + "_main.o");
        commands.add(compilation(each.flags(), List.of("-c", each.source()), inputs.getLast()));
      } else {
        inputs.add(each.source());
      }
    }
    inputs.add(Confinement.OBJECT);
    inputs.addAll(library.linked().installed());
    inputs.addAll(library.linked().suite().systemStubs().linkFlags());
    commands.add(compilation(library.flagsOfSuite(), inputs, program));
    return String.join(" && ", commands);
  }

  private static String compilation(List<String> flags, List<String> inputs, String output) {
    return Stream.of(
            List.of("c++", "-g", "-w", "-fsanitize=address,undefined"),
            flags,
            inputs,
            List.of("-o", output))
        .flatMap(List::stream)
        .map(Shell::word)
        .collect(Collectors.joining(" "));
  }

  /** Builds such a text with the checks of the search. */
  Path build(String calls) throws IOException {
    LibraryContext context = library.context;
    Path file =
        Files.writeString(
            context.newFolder().resolve("calls.cpp"),
            LibraryTrial.CHECKED_RELEASES + calls + CHECKED_CHILDREN,
            StandardCharsets.ISO_8859_1);
    List<String> flags = new ArrayList<>(library.flagsOfCalls());
    flags.addAll(library.flagsBesideMarks());
    flags.addAll(List.of("-iquote", context.tests().toString(), library.projectFlag()));
    return library
        .program()
        .link(
            LibraryObject.compile(file, flags, file.resolveSibling("calls.o")).object(),
            Stream.concat(
                    library.program().meter(_ -> true).stream(),
                    library.linked().suite().systemStubs().linkFlags().stream())
                .toList(),
            library.toolchain);
  }
}
