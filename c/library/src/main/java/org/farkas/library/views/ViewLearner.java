package org.farkas.library.views;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.frontend.clang.api.CallForm;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.views.Inspector.Inspection;
import org.farkas.library.views.Inspector.Sight;
import org.farkas.rows.RowFinder;
import org.farkas.rows.Step;
import org.farkas.rows.Subject;
import org.jspecify.annotations.NullMarked;

/**
 * Tries each getter on objects that a search has made, and adds it to the view of its type if it
 * runs without a fault and shows something that no other part does.
 */
@NullMarked
public final class ViewLearner {
  private static final int MAX_PARTS = 24;

  /** A longer text that a caller owns is written by the library, and may stand for all getters. */
  private static final int WRITER_BYTES = 24;

  /** A part that has one value in so many objects shows nothing about any of them. */
  private static final int MANY_PROBES = 5;

  /** A part may fail in one of so many objects, which a row then does not show. */
  private static final int PROBES_PER_FAILURE = 12;

  /** Shared constants are met twice too, but in fewer objects than a link that leads back. */
  private static final int PROBES_PER_REVISIT = 4;

  /** Such a call changes other objects than those on which it was tried. */
  private static final Pattern ACTION =
      Pattern.compile(
          "(?i)(^|_)(clear|reset|remove|delete|free|destroy|close|flush|set|init)(_|$)");

  private final LibraryApi api;
  private final MemberViews members;
  private final Views views;
  private final Inspector inspector;
  private final Subject subject;
  private SortedMap<Integer, List<List<Step>>> probes = new TreeMap<>();
  private long end;

  /** Those that use the system without any view. */
  private final Set<List<Step>> probesOfSystem = new HashSet<>();

  /** Some parts, with what they have shown of each object of their type. */
  private record Trial(int type, List<ViewPart> parts, List<Optional<Sight>> sights) {
    Trial(int type, List<ViewPart> parts) {
      this(type, parts, new ArrayList<>());
    }

    Stream<Sight> seen() {
      return sights.stream().flatMap(Optional::stream);
    }

    boolean works() {
      return seen().findAny().isPresent()
          && sights.size() - seen().count() <= sights.size() / PROBES_PER_FAILURE
          && seen().filter(Sight::revisits).count() <= sights.size() / PROBES_PER_REVISIT;
    }

    int values() {
      return seen().mapToInt(Sight::values).sum();
    }

    long variety() {
      return seen().map(Sight::hash).distinct().count();
    }

    double size() {
      return seen().mapToInt(Sight::size).average().orElse(0);
    }

    ViewPart part() {
      return parts.getFirst();
    }
  }

  public ViewLearner(LibraryApi api, MemberViews members, Inspector inspector, Subject subject) {
    this.api = api;
    this.members = members;
    this.views = members.views;
    this.inspector = inspector;
    this.subject = subject;
  }

  /** Completes the views, and tells them to the inspector. */
  public void learn(
      List<RowFinder.Found> found, List<String> samples, Getters.Learnt learnt, long millis) {
    end = subject.nowMillis() + millis;
    probes = new ViewProbes(subject, learnt.pure()).of(found, samples, millis / 4);
    SortedMap<Integer, Getters> getters = new TreeMap<>();
    for (int type = 0; type < api.types().size(); type++) {
      int view = views.ofType(type);
      boolean isStandard =
          view != Form.NONE && views.get(view).type().spelling().startsWith("std::");
      if (view == Form.NONE || !views.standardText(view).isEmpty()) {
        continue;
      }
      Getters own = new Getters(api, members, learnt, type);
      if (isStandard) {
        views.get(view).parts().addAll(own.ofStandardType());
      } else if (probes.containsKey(type)) {
        getters.put(type, own);
      } else if (api.cpp().isPresent()) {
        own.plain.stream()
            .map(List::getFirst)
            .filter(this::readsPlainField)
            .forEach(views.get(view).parts()::add);
      }
    }
    probes.keySet().retainAll(getters.keySet());
    keepLiveProbes();
    Map<Integer, List<Trial>> working = tryGetters(getters);
    working.forEach(
        (type, trials) ->
            setParts(
                type,
                chosen(
                    trials.stream().filter(it -> !descends(it.part()) && !isWriter(it)).toList())));
    working.forEach(this::addDescents);
    working.forEach(this::preferWriter);
    inspector.define(views);
  }

  private boolean readsPlainField(ViewPart getter) {
    return !descends(getter) && isField(getter);
  }

  private boolean isConstantGetter(ViewPart part) {
    return part.kind() == ViewPart.Kind.GETTER
        && api.operations()
            .get(part.operation())
            .part(part.inputs().indexOf(new ViewPart.Input(ViewPart.Source.SUBJECT, 0)))
            .isConstant();
  }

  private boolean isField(ViewPart part) {
    return part.kind() == ViewPart.Kind.GETTER
        && api.operations()
            .get(part.operation())
            .cpp()
            .filter(it -> it.form() instanceof CallForm.Field)
            .isPresent();
  }

  private List<ViewPart> partsOf(int type) {
    return views.get(views.ofType(type)).parts();
  }

  private void setParts(int type, List<ViewPart> parts) {
    partsOf(type).clear();
    partsOf(type).addAll(ViewLayout.of(parts));
  }

  /** Runs all trials as one batch, in which each gets its first object before any its second. */
  private void run(List<Trial> trials) {
    int first = views.all().size();
    for (Trial each : trials) {
      Views.View own = views.get(views.ofType(each.type));
      views.add(new Views.View(own.type(), each.type, false, "", each.parts));
    }
    inspector.define(views);
    views.all().subList(first, views.all().size()).clear();
    List<Inspection> batch = new ArrayList<>();
    List<Trial> owners = new ArrayList<>();
    for (int round = 0, most = probes.values().stream().mapToInt(List::size).max().orElse(0);
        round < most;
        round++) {
      for (int i = 0; i < trials.size(); i++) {
        List<List<Step>> own = probes.getOrDefault(trials.get(i).type, List.of());
        if (round < own.size()) {
          batch.add(new Inspection(own.get(round), first + i));
          owners.add(trials.get(i));
        }
      }
    }
    List<Optional<Sight>> sights =
        inspector.inspect(batch, Math.max(end - subject.nowMillis(), 1) / 2 + 20);
    IntStream.range(0, sights.size()).forEach(i -> owners.get(i).sights.add(sights.get(i)));
  }

  private void keepLiveProbes() {
    ViewPart nothing = ViewPart.around(ViewPart.Kind.FIXED, 0, List.of());
    List<Trial> trials =
        probes.keySet().stream().map(it -> new Trial(it, List.of(nothing))).toList();
    run(trials);
    for (Trial each : trials) {
      List<List<Step>> all = probes.getOrDefault(each.type, List.of());
      IntStream.range(0, each.sights.size())
          .filter(i -> each.sights.get(i).filter(Sight::usesSystem).isPresent())
          .forEach(i -> probesOfSystem.add(all.get(i)));
      probes.put(
          each.type,
          IntStream.range(0, each.sights.size())
              .filter(i -> each.sights.get(i).isPresent())
              .mapToObj(all::get)
              .toList());
    }
    probes.values().removeIf(List::isEmpty);
  }

  /** A getter that saves its object changes no memory, but more than a view may. */
  private boolean usesSystem(Trial trial) {
    List<List<Step>> own = probes.getOrDefault(trial.type, List.of());
    return IntStream.range(0, trial.sights.size())
        .anyMatch(
            i ->
                trial.sights.get(i).filter(Sight::usesSystem).isPresent()
                    && !probesOfSystem.contains(own.get(i)));
  }

  /** Tries groups of forms, and returns by type the best form of each group that has one. */
  private Map<Integer, List<Trial>> best(Map<Integer, List<List<ViewPart>>> groups) {
    List<List<Trial>> all = new ArrayList<>();
    groups.forEach(
        (type, own) ->
            own.forEach(
                forms -> all.add(forms.stream().map(it -> new Trial(type, List.of(it))).toList())));
    run(all.stream().flatMap(List::stream).toList());
    Map<Integer, List<Trial>> byType = new TreeMap<>();
    groups.keySet().forEach(it -> byType.put(it, new ArrayList<>()));
    for (List<Trial> forms : all) {
      forms.stream()
          .filter(it -> it.works() && !usesSystem(it))
          .reduce((one, other) -> rating(other) > rating(one) ? other : one)
          .ifPresent(it -> byType.getOrDefault(it.type, new ArrayList<>()).add(it));
    }
    return byType;
  }

  /** A loop that knows its length is better than one that guesses it, even with fewer values. */
  private static double rating(Trial trial) {
    return switch (trial.part().kind()) {
      case SPARSE -> trial.values() / 4.0;
      case COUNTED, UNTIL_NULL -> trial.values();
      default -> (double) trial.variety();
    };
  }

  private Map<Integer, List<Trial>> tryGetters(SortedMap<Integer, Getters> getters) {
    Map<Integer, List<List<ViewPart>>> groups = new TreeMap<>();
    getters.forEach(
        (type, own) -> {
          List<List<ViewPart>> all = new ArrayList<>(own.plain);
          Stream.concat(
                  partsOf(type).stream(),
                  members.doubtful.getOrDefault(views.ofType(type), List.of()).stream())
              .forEach(it -> all.add(List.of(it)));
          all.addAll(own.indexed);
          if (probes.containsKey(type)) {
            groups.put(type, all);
          }
        });
    Map<Integer, List<Trial>> working = best(groups);
    Map<Integer, List<List<ViewPart>>> withKeys = new TreeMap<>();
    working.forEach(
        (type, trials) ->
            trials.stream()
                .map(Trial::part)
                .filter(ViewLearner::listsKeys)
                .findFirst()
                .ifPresent(
                    loop ->
                        withKeys.put(
                            type,
                            Objects.requireNonNull(getters.get(type)).keyed.stream()
                                .map(
                                    forms ->
                                        forms.stream()
                                            .map(it -> ViewLayout.withKey(loop, it))
                                            .toList())
                                .toList())));
    best(withKeys)
        .forEach((type, trials) -> working.getOrDefault(type, new ArrayList<>()).addAll(trials));
    working.values().stream()
        .flatMap(List::stream)
        .flatMap(it -> it.part().singles())
        .filter(
            it ->
                it.kind() == ViewPart.Kind.GETTER
                    && views.ofResult(it.operation()) != Form.NONE
                    && it.form().kind() == Form.Kind.OBJECT)
        .forEach(it -> views.setResult(it.operation(), it.form().view()));
    return working;
  }

  private static boolean listsKeys(ViewPart loop) {
    if (loop.kind() != ViewPart.Kind.COUNTED && loop.kind() != ViewPart.Kind.UNTIL_NULL) {
      return false;
    }
    ViewPart last = loop.parts().getLast();
    return last.form().kind() == Form.Kind.TEXT
        && last.form().release() == Form.NONE
        && !last.takes(ViewPart.Source.OUTPUT)
        && last.label().matches("(?i).*(key|name).*");
  }

  /** Whether a part shows another object, whose view may lead back. */
  private boolean descends(ViewPart part) {
    return part.singles()
        .map(it -> it.form().view())
        .anyMatch(
            it -> it != Form.NONE && views.standardText(it).isEmpty() && !views.get(it).byValue());
  }

  private static boolean isWriter(Trial trial) {
    ViewPart part = trial.part();
    boolean isOwned =
        (part.form().kind() == Form.Kind.TEXT && part.form().release() != Form.NONE)
            || (part.form().kind() == Form.Kind.CHARS && part.kind() == ViewPart.Kind.GETTER)
            || part.takes(ViewPart.Source.FRESH);
    return isOwned && trial.size() > WRITER_BYTES + part.label().length();
  }

  /** Leaves out the parts that never change, and those that always change with an earlier one. */
  private List<ViewPart> chosen(List<Trial> trials) {
    Set<List<Integer>> patterns = new HashSet<>();
    boolean hasItemLoop = false;
    List<Trial> kept = new ArrayList<>();
    for (Trial each : trials) {
      List<Long> hashes = each.sights.stream().map(it -> it.map(Sight::hash).orElse(0L)).toList();
      List<Integer> pattern = hashes.stream().map(hashes::indexOf).toList();
      boolean isItemLoop =
          each.part().singles().anyMatch(it -> it.takes(ViewPart.Source.INDEXED_ITEM));
      boolean isMember = each.part().kind() == ViewPart.Kind.MEMBER;
      boolean isNew =
          patterns.add(pattern)
              || (!isMember && (each.variety() < MANY_PROBES || !each.part().isSingle()))
              || each.variety() <= 2
              || trials.getFirst().part().kind() == ViewPart.Kind.MEMBER;
      boolean isStatus =
          each.variety() <= 2
              && each.part().kind() == ViewPart.Kind.GETTER
              && !isConstantGetter(each.part())
              && ACTION.matcher(each.part().label()).find();
      boolean isIdle =
          isStatus || (each.variety() == 1 && each.values() > 0 && hashes.size() >= MANY_PROBES);
      boolean isLoop = !each.part().isSingle() && each.part().kind() != ViewPart.Kind.SPARSE;
      if ((each.values() > 0 || isMember || isConstantGetter(each.part()) || isLoop)
          && isNew
          && !isIdle
          && !(isItemLoop && hasItemLoop)) {
        kept.add(each);
        hasItemLoop |= isItemLoop;
      }
    }
    boolean hasWholeLoop =
        kept.stream().anyMatch(it -> it.part().kind() == ViewPart.Kind.COUNTED && it.values() > 0);
    Set<Trial> best = Collections.newSetFromMap(new IdentityHashMap<>());
    kept.stream()
        .filter(it -> !hasWholeLoop || it.part().kind() != ViewPart.Kind.SPARSE)
        .sorted(Comparator.comparingLong(it -> -it.variety()))
        .limit(MAX_PARTS)
        .forEach(best::add);
    return kept.stream().filter(best::contains).map(Trial::part).toList();
  }

  private Trial tryView(int type, List<ViewPart> parts) {
    setParts(type, parts);
    Trial whole = new Trial(type, List.copyOf(partsOf(type)));
    run(List.of(whole));
    return whole;
  }

  /** Adds all parts that show other objects if that works, and else each one that does. */
  private void addDescents(int type, List<Trial> trials) {
    List<ViewPart> descents =
        trials.stream()
            .filter(
                it ->
                    descends(it.part())
                        && (it.part().form().release() == Form.NONE || it.variety() > 1))
            .filter(
                it ->
                    it.values() > 0
                        || isField(it.part())
                        || it.part().headSize() > 0
                        || it.part()
                            .singles()
                            .anyMatch(
                                each ->
                                    each.form().byValue()
                                        && views.showsContents(each.form().view())))
            .map(Trial::part)
            .filter(it -> !MemberViews.BACKWARDS.matcher(it.label()).matches())
            .sorted(
                Comparator.comparing(ViewPart::isSingle)
                    .thenComparing(it -> it.label().matches("(?i).*(next|sibling).*")))
            .toList();
    List<ViewPart> parts = new ArrayList<>(partsOf(type));
    if (descents.isEmpty()
        || tryView(type, Stream.concat(parts.stream(), descents.stream()).toList()).works()) {
      return;
    }
    for (ViewPart each : descents) {
      parts.add(each);
      if (subject.nowMillis() > end || !tryView(type, parts).works()) {
        parts.removeLast();
      }
    }
    setParts(type, parts);
  }

  /** The library's own writer replaces the other parts if it tells the same objects apart. */
  private void preferWriter(int type, List<Trial> trials) {
    Optional<Trial> writer =
        trials.stream()
            .filter(ViewLearner::isWriter)
            .max(Comparator.comparingLong(Trial::variety).thenComparingDouble(it -> -it.size()));
    if (writer.isEmpty()) {
      return;
    }
    List<ViewPart> parts = List.copyOf(partsOf(type));
    Trial whole = parts.isEmpty() ? new Trial(type, parts) : tryView(type, parts);
    if (writer.get().variety() >= whole.variety()
        && (writer.get().variety() > whole.variety() || writer.get().size() < whole.size())) {
      setParts(type, writer.get().parts);
    }
  }
}
