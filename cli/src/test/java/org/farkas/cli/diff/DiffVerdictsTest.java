package org.farkas.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.base.Resources;
import org.farkas.cli.WithoutLibrarySearch;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

/** Many changes in each language, whose names give their verdicts. */
@InTier(Tier.FAST)
@WithoutLibrarySearch
class DiffVerdictsTest extends DiffFixture {
  private static final Pattern NAMED =
      Pattern.compile(
          "\\b(same|open|unproved|removed|new_fault|fixed_fault|exception|exit|result|memory|calls|output)_\\w+");

  private void check(String resource, String name, String budget) throws IOException {
    String text = Resources.text(DiffVerdictsTest.class, resource);
    file(name, text);

    assertThat(diff("--budget=" + budget)).as(said()).isOne();

    Set<String> listed = new HashSet<>();
    verdicts()
        .forEach(
            (function, verdict) ->
                NAMED
                    .matcher(function)
                    .results()
                    .forEach(
                        it -> {
                          listed.add(it.group());
                          assertThat(verdict)
                              .as(function)
                              .matches(
                                  it.group(1).equals("unproved")
                                      ? "(?!same).*"
                                      : it.group(1).replace('_', '-'));
                        }));
    assertThat(listed).containsAll(NAMED.matcher(text).results().map(MatchResult::group).toList());
    assertThat(verdicts().keySet()).noneMatch(it -> it.contains("unchanged"));
    assertThat(report().findParents("kind"))
        .filteredOn(it -> it.get("test").asText().isEmpty())
        .hasSize(1);
    assertThat(farkas("certify", results().toString())).as(said()).isZero();
  }

  @Test
  @InTier(value = Tier.ALL, rotates = false)
  void c() throws IOException {
    check("changes.c", "changes.c", "5s");

    assertThat(report().at("/functions/0/name").asText()).startsWith("new_fault");
    assertThat(report().findValuesAsText("bound")).containsExactly("33");
  }

  @Test
  @InTier(Tier.ALL)
  void cpp() throws IOException {
    check("changes.cpp", "changes.cpp", "5s");

    assertThat(report().findValuesAsText("now")).contains("\"Answer\"", "std::out_of_range");
  }

  @Test
  void java() throws IOException {
    check("changes.java.txt", "Changes.java", "3s");

    assertThat(report().findValuesAsText("coveredLines")).containsExactly("1", "1");
    assertThat(report().get("added").findValuesAsText("name"))
        .containsExactly("Changes.added_method()");
  }

  @Test
  void aSmallChangeOfCpp() throws IOException {
    file(
        "unit.cpp",
        "int cap(int x) { return x «>¦>=» 9 ? 9 : x; }\nbool big(int x) { return x «>¦>=» 9; }\n");
    assertThat(diff("--framework=plain")).as(said()).isOne();
    assertThat(verdicts()).isEqualTo(Map.of("cap", "same", "big", "result"));
  }
}
