package org.farkas.app.c;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.search.PreparedEntries;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.frontend.clang.Program;
import org.farkas.source.CallSequence;
import org.farkas.source.PreparedEntry;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.stubs.StubSummaries;
import org.jspecify.annotations.NullMarked;

/**
 * A program with those of its generated entries that compile.
 *
 * @param refused the functions whose entries do not compile, each with the error
 * @param request with the entries that were chosen
 * @param frontEnd loads the same files for another request
 */
@NullMarked
record LoadedProgram(
    Program program,
    Map<String, DiagnosticException> refused,
    EntryRequest request,
    Function<EntryRequest, Program> frontEnd) {

  /** Prepared entries are chosen from the linked program, so one that needs any is built twice. */
  static LoadedProgram of(EntryRequest asked, Function<EntryRequest, Program> frontEnd) {
    Map<String, DiagnosticException> refused = new HashMap<>();
    EntryRequest request = asked;
    while (true) {
      try {
        Program program = frontEnd.apply(request);
        List<PreparedEntry> entries =
            PreparedEntries.choose(program, request).stream()
                .filter(entry -> !refused.containsKey(entry.unit()))
                .toList();
        EntryRequest complete = request.with(Preparations.of(entries));
        return new LoadedProgram(
            entries.isEmpty() ? program : frontEnd.apply(complete), refused, complete, frontEnd);
      } catch (DiagnosticException e) {
        Optional<String> function =
            CallSequence.ownerOfEntryIn(e.diagnostic().message())
                .filter(_ -> e.diagnostic().category() == Category.INTERNAL);
        if (function.isEmpty() || refused.putIfAbsent(function.get(), e) != null) {
          throw e;
        }
        request = request.with(request.calls().callingOnce(function.get()));
      }
    }
  }

  LoadedProgram with(StubSummaries stubs) {
    return new LoadedProgram(frontEnd.apply(request.with(stubs)), refused, request, frontEnd);
  }

  /** The notes of the front end, and one for each refused function. */
  List<String> notes() {
    Stream<String> own =
        refused.keySet().stream()
            .sorted()
            .map(
                name ->
                    "no test calls '%s' more than once or after other calls, because Farkas generated code for that which does not compile"
                        .formatted(name));
    return Stream.concat(program.notes().stream(), own).toList();
  }

  /** Fails if the user asked for calls of a function that its refused entries would make. */
  void requireEntries(String function, EntryRequest asked) {
    DiagnosticException error = refused.get(function);
    if (error != null
        && (asked.calls().asked(function) > 1
            || asked
                .preparations()
                .optionsOf(function)
                .filter(it -> !it.setup().isEmpty())
                .isPresent())) {
      throw error;
    }
  }
}
