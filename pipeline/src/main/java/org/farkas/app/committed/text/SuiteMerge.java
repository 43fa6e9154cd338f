package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Takes new tests and their supporting code from a freshly printed suite into the committed one.
 * Committed tests keep their text and their order, and so does all that the team has written.
 */
@NullMarked
public final class SuiteMerge {
  private final SuiteText old;
  private final SuiteText fresh;
  private final Request request;

  /** Whether some test or code of the team may need what the fresh suite lacks. */
  private final boolean keepsSupport;

  /** What becomes of generated supporting code that both suites have. */
  public enum Support {
    /** The fresh version replaces it. Lists keep their rows, which hold how tests must end. */
    REPAIR,
    /** The same for a suite that has passed, whose rows are replaced too. */
    UPDATE,
    /** It stays. */
    KEEP
  }

  /**
   * What to merge.
   *
   * @param added tests of the fresh suite
   * @param removed tests of the old suite
   * @param after for an added test, the old one that it follows or replaces; by default it follows
   *     the same test as in the fresh suite
   * @param teamCode the stamps of the supporting code that the team has written
   */
  public record Request(
      Set<String> added,
      Set<String> removed,
      Map<String, String> after,
      Set<String> teamCode,
      Support support) {}

  /** A place in the merged file. It stays, without a piece, when that is removed. */
  private static final class Place {
    final String key;
    final Optional<String> test;
    Optional<Piece> piece;

    Place(String key, Optional<String> test, Piece piece) {
      this.key = key;
      this.test = test;
      this.piece = Optional.of(piece);
    }
  }

  private SuiteMerge(SuiteText old, SuiteText printed, Request request) {
    this.old = old;
    this.fresh = Helpers.apartFrom(old, printed);
    this.request = request;
    this.keepsSupport =
        request.support() == Support.KEEP
            || !request.teamCode().isEmpty()
            || old.tests().stream()
                .anyMatch(
                    it ->
                        !request.removed().contains(it)
                            && !old.codeOf(it).equals(fresh.codeOf(it)));
  }

  /** Merges the files that have the same names. */
  public static SuiteText of(SuiteText old, SuiteText printed, Request request) {
    SuiteMerge merge = new SuiteMerge(old, printed, request);
    Map<String, String> texts = old.without(request.removed()).texts();
    merge.fresh.files.forEach(
        (name, pieces) ->
            texts.put(
                name,
                Piece.join(
                    merge.merged(
                        places(old.files.getOrDefault(name, List.of()), old::testOf),
                        places(pieces, merge.fresh::testOf),
                        Optional.empty()))));
    return Helpers.withoutUnused(
        Helpers.withTablesFirst(new SuiteText(texts)), old, request.teamCode());
  }

  /** The pieces of a test are numbered. A key that occurs several times is told apart likewise. */
  private static List<Place> places(List<Piece> pieces, Function<Piece, Optional<String>> testOf) {
    Function<Piece, String> keyOf = it -> testOf.apply(it).orElseGet(it::key);
    Map<String, Long> counts =
        pieces.stream().collect(Collectors.groupingBy(keyOf, Collectors.counting()));
    Map<String, Integer> seen = new HashMap<>();
    List<Place> places = new ArrayList<>();
    for (Piece piece : pieces) {
      String key = keyOf.apply(piece);
      Optional<String> test = testOf.apply(piece);
      places.add(
          new Place(
              key
                  + "\0"
                  + seen.merge(key, 1, Integer::sum)
                  + (test.isPresent() ? "" : "/" + counts.get(key)),
              test,
              piece));
    }
    return places;
  }

  /** Merges the pieces of a file, or the rows of a list of tests. */
  private List<Piece> merged(List<Place> places, List<Place> printed, Optional<Piece> list) {
    Map<String, Place> known = places.stream().collect(Collectors.toMap(it -> it.key, it -> it));
    Map<String, Piece> replaced =
        places.stream()
            .filter(it -> it.test.isEmpty() && list.isEmpty())
            .flatMap(it -> it.piece.stream())
            .filter(it -> it.mentions("{") && !it.name().isEmpty() && !it.listsTests())
            .collect(Collectors.groupingBy(Piece::name))
            .values()
            .stream()
            .filter(it -> it.size() == 1)
            .map(List::getFirst)
            .collect(Collectors.toMap(Piece::name, it -> it));
    removeObsolete(places, printed, known.keySet(), list);
    Map<String, Place> defined = new HashMap<>();
    int next = 0;
    for (Place each : printed) {
      Piece piece = each.piece.orElseThrow();
      Place same = known.get(each.key);
      if (each.test.filter(request.added()::contains).isPresent()) {
        String test = each.test.get();
        Place before =
            known.get(request.after().getOrDefault(test, test) + each.key.substring(test.length()));
        next = before == null ? next : places.indexOf(before) + 1;
        while (before != null
            && next < places.size()
            && places.get(next).test.isPresent()
            && !known.containsKey(places.get(next).key)) {
          next++;
        }
        places.add(next++, each);
      } else if (same != null) {
        same.piece =
            same.piece.map(
                it ->
                    list.isPresent()
                        ? row(it, piece, same.test.isPresent())
                        : same.test.isPresent() ? it : support(it, piece));
        next = places.indexOf(same) + 1;
      } else if (each.test.isEmpty() && !isDefinedByTeam(piece)) {
        // The old file may have what the piece uses in another order.
        next =
            piece
                .tokens()
                .texts()
                .distinct()
                .flatMap(it -> Stream.ofNullable(defined.get(it)))
                .mapToInt(it -> places.indexOf(it) + 1)
                .reduce(next, Math::max);
        while (next > 0
            && next < places.size()
            && places.get(next).test.isPresent()
            && places.get(next - 1).test.isPresent()) {
          next++;
        }
        places.add(next++, each);
      }
      if (each.test.isEmpty() && list.isEmpty() && !old.isJava()) {
        defined.put(piece.name(), same == null ? each : same);
      }
    }
    return places.stream()
        .flatMap(it -> it.piece.stream())
        .map(it -> it.withCommentsIn(replaced.getOrDefault(it.name(), it)))
        .toList();
  }

  private void removeObsolete(
      List<Place> places, List<Place> printed, Set<String> oldKeys, Optional<Piece> list) {
    Set<String> keys = printed.stream().map(it -> it.key).collect(Collectors.toSet());
    Set<String> redefined =
        printed.stream()
            .filter(it -> !oldKeys.contains(it.key))
            .flatMap(it -> it.piece.stream())
            .flatMap(it -> Stream.of(it.key(), old.isJava() ? "" : it.name()))
            .filter(it -> !it.isEmpty() && !it.startsWith("FARKAS_"))
            .collect(Collectors.toSet());
    for (Place each : places) {
      Piece piece = each.piece.orElseThrow();
      boolean stays;
      if (each.test.isPresent()) {
        stays = !request.removed().contains(each.test.get());
      } else if (keys.contains(each.key) || isTeams(list.orElse(piece))) {
        stays = true;
      } else {
        stays =
            keepsSupport
                && list.isEmpty()
                && !piece.key().matches("# include \"(?!farkas_stubs\\.h).*")
                && !redefined.contains(piece.key())
                && !redefined.contains(piece.name());
      }
      each.piece = stays ? each.piece : Optional.empty();
    }
  }

  private boolean isTeams(Piece support) {
    return request.teamCode().contains(old.stampOf(support));
  }

  /** The team may have written a stub before Farkas did. */
  private boolean isDefinedByTeam(Piece printed) {
    String name = printed.name();
    return !old.isJava()
        && !request.teamCode().isEmpty()
        && !name.isEmpty()
        && printed.mentions("{")
        && old.support().anyMatch(it -> it.name().equals(name) && it.mentions("{") && isTeams(it));
  }

  private Piece support(Piece before, Piece now) {
    if (before.listsTests()) {
      List<Piece> rows =
          merged(
              places(Splitter.rows(before), old::testOfRow),
              places(Splitter.rows(now), fresh::testOfRow),
              Optional.of(before));
      return new Piece(
          IntStream.range(0, rows.size())
              .mapToObj(
                  i ->
                      i > 0 && i < rows.size() - 2 && rows.getFirst().mentions("=")
                          ? withComma(rows.get(i))
                          : rows.get(i).text())
              .collect(Collectors.joining()));
    } else if (isTeams(before) || before.stamp().equals(now.stamp())) {
      return before;
    } else if (before.isComment()) {
      return request.support() == Support.REPAIR ? now : before;
    } else if (before.opensClass()) {
      return now.tokens().size() > before.tokens().size() ? before.withCodeOf(now) : before;
    } else if (request.support() == Support.KEEP) {
      return before;
    }
    return before.tokens().before(0).strip().matches("/\\* Stub for [^*]*\\*/")
        ? now
        : before.withCodeOf(now);
  }

  /** The last row of a table needs no comma until another follows. */
  private static String withComma(Piece row) {
    Tokens tokens = row.tokens();
    int last = tokens.size() - 1;
    return row.isDirective() || tokens.is(last, ",")
        ? row.text()
        : tokens.replaced(i -> tokens.text(i) + (i == last ? "," : ""));
  }

  /** An empty line parts the rows of two functions, so that Git can merge changes to both. */
  private Piece row(Piece before, Piece now, boolean ofTest) {
    Function<Piece, List<String>> code =
        it -> it.tokens().texts().filter(word -> !word.startsWith("\"")).toList();
    Piece row =
        ofTest
                && request.support() == Support.UPDATE
                && !code.apply(before).equals(code.apply(now))
                && before.commentWords().equals(now.commentWords())
            ? before.withCodeOf(now)
            : before;
    return ofTest && now.text().startsWith("\n") && !row.text().startsWith("\n")
        ? new Piece("\n" + row.text())
        : row;
  }
}
