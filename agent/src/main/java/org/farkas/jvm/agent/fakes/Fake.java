package org.farkas.jvm.agent.fakes;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * The answers of one fake, and the calls that it has had. The answers of a method either have keys,
 * or they are given in order and the last one repeats.
 */
@NullMarked
public final class Fake {
  /** The field in which the object holds its {@code Fake}. */
  public static final String FIELD = "farkas$fake";

  private static final int MAX_CALLS = 1000;
  private static final int MAX_TEXT_LENGTH = 100;
  private static final int MAX_KEYS = 24;

  /** A loop that asks a question such as {@code next()} so often always gets the same answer. */
  private static final int MAX_POLLS = 150;

  /** What Mockito's {@code RETURNS_DEFAULTS} gives, besides zero for boxes. */
  @SuppressWarnings("JdkObsolete") // a method may return a LinkedList
  private static final Map<Class<?>, Supplier<Object>> EMPTY =
      Map.ofEntries(
          Map.entry(Iterable.class, ArrayList::new),
          Map.entry(Collection.class, ArrayList::new),
          Map.entry(List.class, ArrayList::new),
          Map.entry(ArrayList.class, ArrayList::new),
          Map.entry(LinkedList.class, LinkedList::new),
          Map.entry(Set.class, HashSet::new),
          Map.entry(HashSet.class, HashSet::new),
          Map.entry(LinkedHashSet.class, LinkedHashSet::new),
          Map.entry(SortedSet.class, TreeSet::new),
          Map.entry(TreeSet.class, TreeSet::new),
          Map.entry(Map.class, HashMap::new),
          Map.entry(HashMap.class, HashMap::new),
          Map.entry(LinkedHashMap.class, LinkedHashMap::new),
          Map.entry(SortedMap.class, TreeMap::new),
          Map.entry(TreeMap.class, TreeMap::new),
          Map.entry(Optional.class, Optional::empty),
          Map.entry(OptionalInt.class, OptionalInt::empty),
          Map.entry(OptionalLong.class, OptionalLong::empty),
          Map.entry(OptionalDouble.class, OptionalDouble::empty),
          Map.entry(Stream.class, Stream::empty),
          Map.entry(IntStream.class, IntStream::empty),
          Map.entry(LongStream.class, LongStream::empty),
          Map.entry(DoubleStream.class, DoubleStream::empty),
          Map.entry(Duration.class, () -> Duration.ZERO));

  private final Style style;
  private final Log log;
  private final int step;
  private final Map<String, List<Answer>> answers = new HashMap<>();
  private final Map<String, History> histories = new LinkedHashMap<>();

  private record Answer(PartCall part, @Nullable Object value) {}

  /** The calls of one method. */
  private static final class History {
    final int firstStep;
    final List<List<@Nullable Object>> calls = new ArrayList<>();
    boolean answeredNull;

    History(int firstStep) {
      this.firstStep = firstStep;
    }
  }

  /** The fakes of one run. */
  public static final class Log {
    private final List<Fake> fakes = new ArrayList<>();

    private final Consumer<Throwable> beforeThrow;
    private final Supplier<Error> stop;
    private int step;

    /** The consumer gets each exception that a fake throws; {@code stop} ends an endless run. */
    public Log(Consumer<Throwable> beforeThrow, Supplier<Error> stop) {
      this.beforeThrow = beforeThrow;
      this.stop = stop;
    }

    /** Notes the index of the step that starts. */
    public void enter(int index) {
      step = index;
    }

    public List<FakeCalls> calls() {
      List<FakeCalls> all = new ArrayList<>();
      fakes.forEach(each -> each.report(all));
      return all;
    }
  }

  public Fake(Style style, Log log) {
    this.style = style;
    this.log = log;
    this.step = log.step;
    log.fakes.add(this);
  }

  public static Fake of(Object fake) throws ReflectiveOperationException {
    return fake instanceof Fake ofClass
        ? ofClass
        : (Fake) fake.getClass().getField(FIELD).get(fake);
  }

  public void add(PartCall part, @Nullable Object value) {
    answers
        .computeIfAbsent(part.name() + part.descriptor(), _ -> new ArrayList<>())
        .add(new Answer(part, value));
  }

  /** Called by each method of the object, with its name and descriptor. */
  public synchronized @Nullable Object answer(
      Object self, String method, Class<?> result, @Nullable Object[] arguments) throws Throwable {
    History history = histories.computeIfAbsent(method, _ -> new History(log.step));
    int call = history.calls.size();
    if (call > MAX_POLLS && method.endsWith("()Z") && answers.containsKey(method)) {
      throw log.stop.get();
    }
    if (call < MAX_CALLS) {
      history.calls.add(Arrays.asList(arguments));
    }
    Answer given = choose(answers.getOrDefault(method, List.of()), call, arguments);
    Object value = given == null ? empty(result) : give(given, self, arguments);
    history.answeredNull |= value == null && result != Void.class;
    return value;
  }

  private static @Nullable Answer choose(List<Answer> all, int call, @Nullable Object[] arguments) {
    for (Answer each : all) {
      AnswerKey key = each.part.key();
      if (key == null) {
        return all.get(Math.min(call, all.size() - 1));
      }
      if (key.matches(arguments)) {
        return each;
      }
    }
    return null;
  }

  private @Nullable Object give(Answer answer, Object self, @Nullable Object[] arguments)
      throws Throwable {
    return switch (answer.part.kind()) {
      case RETURN, FIELD, SETTER, CHAINED -> answer.value;
      case ECHO -> arguments[answer.part.parameter()];
      case SELF -> self;
      case THROW -> {
        Throwable thrown = (Throwable) Objects.requireNonNull(answer.value);
        log.beforeThrow.accept(thrown);
        throw thrown;
      }
      case CALL_BACK -> {
        Object result = callBack(arguments[answer.part.parameter()], answer);
        yield answer.part.descriptor().endsWith(")Ljava/lang/Object;") ? result : null;
      }
    };
  }

  private static @Nullable Object callBack(@Nullable Object function, Answer answer)
      throws Throwable {
    Method method =
        supertypes(Objects.requireNonNull(function).getClass())
            .flatMap(each -> Stream.of(each.getDeclaredMethods()))
            .filter(
                each ->
                    answer.part.function().equals(each.getName() + Type.getMethodDescriptor(each)))
            .filter(Method::trySetAccessible)
            .findFirst()
            .orElseThrow();
    try {
      return answer.part.hasValue()
          ? method.invoke(function, answer.value)
          : method.invoke(function);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNullElse(e.getCause(), e);
    }
  }

  private static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(
                Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .flatMap(Fake::supertypes));
  }

  /** The {@code equals} of a mock. */
  @SuppressWarnings("ReferenceEquality")
  public static boolean isSame(Object self, @Nullable Object other) {
    return self == other;
  }

  private @Nullable Object empty(Class<?> type) {
    Class<?> plain = style.isMockito() ? MethodType.methodType(type).unwrap().returnType() : type;
    if (plain.isPrimitive()) {
      return plain == void.class ? null : Array.get(Array.newInstance(plain, 1), 0);
    }
    Supplier<Object> empty = style.isMockito() ? EMPTY.get(type) : null;
    return empty == null ? null : empty.get();
  }

  /** The arguments of each call of a method. */
  public synchronized List<List<@Nullable Object>> callsOf(String method) {
    History history = histories.get(method);
    if (history != null && history.calls.size() >= MAX_CALLS) {
      throw new IllegalStateException("too many calls");
    }
    return history == null ? List.of() : List.copyOf(history.calls);
  }

  private synchronized void report(List<FakeCalls> all) {
    histories.forEach(
        (method, history) -> {
          List<@Nullable Object> common = new ArrayList<>();
          for (Object first : history.calls.getFirst()) {
            int position = common.size();
            boolean same =
                isLiteral(first)
                    && history.calls.stream()
                        .allMatch(each -> Objects.equals(first, each.get(position)));
            common.add(same ? first : null);
          }
          all.add(
              new FakeCalls(
                  step,
                  method,
                  history.calls.size(),
                  history.firstStep,
                  common,
                  history.calls.stream()
                      .limit(4L * MAX_KEYS)
                      .flatMap(each -> AnswerKey.of(each).stream())
                      .distinct()
                      .limit(MAX_KEYS)
                      .toList(),
                  history.answeredNull));
        });
  }

  private static boolean isLiteral(@Nullable Object value) {
    return value instanceof String text
        ? text.length() <= MAX_TEXT_LENGTH
        : value != null && MethodType.methodType(value.getClass()).hasWrappers();
  }
}
