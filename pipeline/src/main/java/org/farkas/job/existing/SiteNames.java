package org.farkas.job.existing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.base.SourceSpan;
import org.farkas.model.Decision;
import org.farkas.model.DecisionModel;
import org.farkas.model.DecisionTree;
import org.farkas.model.FlatDecision;
import org.farkas.model.SwitchInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Names the decisions and switches of a model so that two builds of a file agree. The name holds
 * the place and the structure, so a decision that other macros change gets another name.
 *
 * @param decisions by their ids
 * @param switches by their ids
 */
@NullMarked
record SiteNames(List<Site> decisions, List<Site> switches) {
  /** Strings are left out, because {@code __FILE__} depends on the build. */
  private static final Pattern IGNORED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\s");

  private static final int HASH_DIGITS = 10;

  /** A decision or switch; the file is named from the project's root. */
  record Site(String file, String name) {
    /** The start of the name: the place and the kind. */
    String withoutHash() {
      return name.substring(0, name.indexOf(' ', name.indexOf(' ') + 1) + 1);
    }
  }

  /** Names all sites. The function gives the name of a file from the project's root. */
  static SiteNames of(DecisionModel model, UnaryOperator<String> fileName) {
    Namer namer = new Namer(model, fileName);
    return new SiteNames(
        model.decisions().stream().map(namer::decision).toList(),
        model.switches().stream().map(namer::choice).toList());
  }

  private static final class Namer {
    private final DecisionModel model;
    private final UnaryOperator<String> fileName;
    private final Map<String, String> files = new HashMap<>();
    private final Map<String, String> functions = new HashMap<>();
    private final Map<Site, Integer> counts = new HashMap<>();

    Namer(DecisionModel model, UnaryOperator<String> fileName) {
      this.model = model;
      this.fileName = fileName;
      model.functions().forEach(each -> functions.put(each.name(), each.qualifiedName()));
    }

    Site decision(Decision decision) {
      List<String> parts = new ArrayList<>();
      FlatDecision tree = FlatDecision.of(decision.tree());
      for (int i = 0; i < tree.size(); i++) {
        parts.add(
            switch (tree.node(i)) {
              case DecisionTree.Leaf leaf -> model.conditions().get(leaf.condition()).text();
              case DecisionTree.And _ -> "&&";
              case DecisionTree.Or _ -> "||";
              case DecisionTree.Not _ -> "!";
            });
      }
      String kind = decision.kind().name().toLowerCase(Locale.ROOT);
      return site(decision.where(), kind, decision.function(), parts);
    }

    Site choice(SwitchInfo choice) {
      List<String> labels = choice.cases().stream().map(SwitchInfo.CaseLabel::text).toList();
      return site(choice.where(), "switch", choice.function(), labels);
    }

    /** One use of a macro may hold equal decisions, which their order tells apart. */
    private Site site(SourceSpan where, String kind, String function, List<String> parts) {
      ContentHash hash = new ContentHash().add(functions.getOrDefault(function, function));
      parts.forEach(each -> hash.add(IGNORED.matcher(each).replaceAll("")));
      Site first =
          new Site(
              files.computeIfAbsent(where.file(), fileName),
              "%d:%d %s %s"
                  .formatted(
                      where.line(),
                      where.column(),
                      kind,
                      hash.toString().substring(0, HASH_DIGITS)));
      int number = counts.merge(first, 1, Integer::sum);
      return number == 1 ? first : new Site(first.file(), first.name() + " " + number);
    }
  }
}
