package org.farkas.frontend.clang.api;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.jspecify.annotations.NullMarked;

/** The parameters {@code argc} and {@code argv}, which a test fills from one vector of words. */
@NullMarked
final class CommandLines {
  static final String TYPE = "std::vector<const char *>";

  private static final int MAX_WORDS = 5;

  private CommandLines() {}

  /** The call with one parameter for the two, if it has them. */
  static Call joined(Call call, ValueReader values) {
    List<Value> all = call.parameters();
    for (int i = 0; i + 1 < all.size(); i++) {
      String words = all.get(i + 1).spelling();
      if (all.get(i).spelling().equals("int")
          && all.get(i).passing() == Passing.PLAIN
          // Another such pair is often a code and an output for its message.
          && all.get(i + 1).name().matches("(?i).*(arg|word).*|av")
          && words.matches("(const )?char \\*(const )?\\*")) {
        return call.spreading(
            i, values.commandLine(), "int($0.size() - 1)", "(%s)$0.data()".formatted(words));
      }
    }
    return call;
  }

  /** The calls that make such a vector. It starts with the program's name, and ends with null. */
  static List<Call> constructors(Value made) {
    Value word = new Value("", ValueReader.text("").type(), Passing.PLAIN, "const char *");
    return IntStream.rangeClosed(0, MAX_WORDS)
        .mapToObj(
            count ->
                Call.setUp(
                    "std::vector",
                    new CallForm.Template(
                        IntStream.range(0, count)
                            .mapToObj(i -> "$" + i + ", ")
                            .collect(Collectors.joining("", "{\"program\", ", "nullptr}"))),
                    made,
                    IntStream.range(0, count)
                        .mapToObj(i -> word.named("word" + (i + 1)))
                        .toArray(Value[]::new)))
        .toList();
  }
}
