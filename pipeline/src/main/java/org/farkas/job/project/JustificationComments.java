package org.farkas.job.project;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * Reads comments of the form {@code farkas: justify [`TEXT`] [OUTCOME] [reviewed=HASH]: REASON}.
 */
@NullMarked
final class JustificationComments {
  /** What is probably meant as a justification, so that a slip gives a warning. */
  private static final Pattern MARKER =
      Pattern.compile(
          "(?is)farkas\\W{1,3}ju.*|farkas ?: ?\\w+:.*|.*farkas(?:[\\W_]{0,3}justif| ?: ?ju).*");

  /** The rest of the marker may follow in the next line. */
  private static final Pattern HEADING = Pattern.compile("(?i)farkas ?:");

  /** A line of code that was commented out. */
  private static final Pattern CODE = Pattern.compile("(?s).*(?:[{}]|[)}] ?;)");

  private static final Pattern FORM =
      Pattern.compile(
          "(?is)[@\\\\]?farkas ?: ?justify(?: `(?<text>[^`]+)`)?(?: (?<outcome>[a-z]+))?"
              + "(?: reviewed ?= ?(?<hash>\\w+))? ?:(?<reason>.*)");
  private static final Set<String> OPERATORS = Set.of("&", "|", "?");
  private static final Set<String> DECIDING =
      Set.of("if", "while", "for", "switch", "case", "default", "?", "&&", "||");

  private final String path;
  private final SourceTokens file;
  private final List<FunctionText> functions;

  private JustificationComments(String path, SourceTokens file, List<FunctionText> functions) {
    this.path = path;
    this.file = file;
    this.functions = functions;
  }

  /**
   * The justifications of a file.
   *
   * @param warnings gets a message for each one that is malformed, or stands before no code
   */
  static List<Justification> read(
      String path, SourceTokens file, List<FunctionText> functions, Consumer<String> warnings) {
    JustificationComments reader = new JustificationComments(path, file, functions);
    List<Justification> found = new ArrayList<>();
    for (int i = 0; i < file.comments().size(); i++) {
      SourceTokens.Comment comment = file.comments().get(i);
      List<String> own = lines(comment);
      for (int line = 0; line < own.size(); line++) {
        String first = own.get(line);
        String marked = HEADING.matcher(first).matches() ? reader.paragraph(i, line) : first;
        if (!MARKER.matcher(marked).matches()) {
          continue;
        }
        SourceSpan where = new SourceSpan(path, comment.line() + line, 0);
        Optional<Justification> parsed = reader.parse(reader.paragraph(i, line), comment, where);
        if (parsed.isEmpty()) {
          warnings.accept(
              where
                  + ": warning: this justification is malformed and is ignored; start a line of the"
                  + " comment with 'farkas: justify [`TEXT`] [OUTCOME] [reviewed=HASH]: REASON'");
        } else if (reader.isDetached(i)) {
          warnings.accept(
              where
                  + ": warning: this justification is ignored, because an empty line or"
                  + " commented-out code follows it; put it directly before its code, or delete"
                  + " it");
        } else {
          found.add(parsed.get());
        }
      }
    }
    return found;
  }

  /** Whether the code that a comment was written for may have been removed. */
  private boolean isDetached(int index) {
    List<SourceTokens.Comment> comments = file.comments();
    SourceTokens.Comment own = comments.get(index);
    if (followsCode(own) || own.next() >= file.tokens().size()) {
      return false;
    }
    int lastLine = own.lastLine();
    for (int i = index + 1; i < comments.size() && comments.get(i).next() == own.next(); i++) {
      SourceTokens.Comment next = comments.get(i);
      boolean isCode =
          !next.text().matches("(?s)/(\\*[*!]|/[/!]).*") // documentation may show code
              && lines(next).stream().anyMatch(CODE.asMatchPredicate());
      if (next.line() > lastLine + 1 || isCode) {
        return true;
      }
      lastLine = next.lastLine();
    }
    return file.line(own.next()) > lastLine + 1;
  }

  /** The lines of a comment without delimiters, and with single blanks. */
  private static List<String> lines(SourceTokens.Comment comment) {
    return comment
        .text()
        .replaceFirst("\\*+/\\z", "")
        .lines()
        .map(line -> line.replaceAll("\\h+", " ").replaceFirst("^[ /*!<]+", "").strip())
        .toList();
  }

  /** A justification goes on to an empty line or the next one, also through {@code //} comments. */
  private String paragraph(int index, int firstLine) {
    List<SourceTokens.Comment> comments = file.comments();
    List<String> lines = new ArrayList<>(lines(comments.get(index)));
    for (int i = index;
        i + 1 < comments.size() && continues(comments.get(i), comments.get(i + 1));
        i++) {
      lines.addAll(lines(comments.get(i + 1)));
    }
    return Stream.concat(
            Stream.of(lines.get(firstLine)),
            lines.stream()
                .skip(firstLine + 1L)
                .takeWhile(
                    each ->
                        !each.isEmpty()
                            && !each.startsWith("@")
                            && !MARKER.matcher(each).matches()))
        .collect(Collectors.joining(" "));
  }

  private boolean continues(SourceTokens.Comment one, SourceTokens.Comment next) {
    return one.text().startsWith("//")
        && next.text().startsWith("//")
        && next.line() == one.lastLine() + 1
        && next.next() == one.next()
        && !followsCode(one);
  }

  private boolean followsCode(SourceTokens.Comment comment) {
    return comment.next() > 0 && file.line(comment.next() - 1) == comment.line();
  }

  private Optional<Justification> parse(
      String text, SourceTokens.Comment comment, SourceSpan where) {
    Matcher form = FORM.matcher(text);
    if (!form.matches() || form.group("reason").isBlank()) {
      return Optional.empty();
    }
    return Optional.of(
        new Justification(
            Optional.empty(),
            Optional.of(path),
            Optional.of(linesOf(comment)),
            entryOf(comment),
            Optional.ofNullable(form.group("text")),
            Optional.ofNullable(form.group("outcome")),
            form.group("reason").strip(),
            Optional.ofNullable(form.group("hash")),
            where));
  }

  /** The function in or before whose head a comment stands; else its own line, or the next. */
  private Justification.Lines linesOf(SourceTokens.Comment comment) {
    int token = followsCode(comment) ? comment.next() - 1 : comment.next();
    if (token >= file.tokens().size()) {
      return new Justification.Lines(comment.line(), comment.line());
    }
    return functions.stream()
        .filter(each -> each.first() <= token && token <= each.body())
        .findFirst()
        .map(each -> each.lines(file))
        .orElseGet(
            () ->
                new Justification.Lines(
                    file.line(token),
                    followsCode(comment) ? file.line(token) : lastLineOfExpression(token)));
  }

  /** A comment at the first statement of a block is about the block, unless that decides too. */
  private Optional<BlockEntry> entryOf(SourceTokens.Comment comment) {
    Justification.Lines lines = linesOf(comment);
    int[] own =
        IntStream.range(0, file.tokens().size())
            .filter(each -> lines.contains(file.line(each)))
            .toArray();
    for (int each : own) {
      if (DECIDING.contains(file.text(each))
          || DECIDING.contains(file.text(each) + file.text(each + 1))) {
        return Optional.empty();
      }
    }
    boolean atStatement = followsCode(comment) && file.text(comment.next() - 1).equals(";");
    return BlockEntry.of(file, atStatement ? own[0] : comment.next());
  }

  /** A condition may go on for several lines. */
  private int lastLineOfExpression(int first) {
    int depth = 0;
    int at = first;
    for (; at + 1 < file.tokens().size(); at++) {
      String text = file.text(at);
      depth += text.equals("(") ? 1 : text.equals(")") ? -1 : 0;
      boolean open = depth > 0 || OPERATORS.contains(text) || OPERATORS.contains(file.text(at + 1));
      if (file.line(at + 1) > file.line(at) && (!open || text.equals("{"))) {
        break;
      }
    }
    return file.line(at);
  }
}
