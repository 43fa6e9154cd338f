package org.farkas.testcase;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Something that happens to the program during a test. Inputs plan it like the calls of a stub,
 * under its {@link #name}; the result of such a call holds the values.
 *
 * @param stub whose call has the effect; empty for a read
 * @param place the {@link #placeOf place} of an input object, or the index of a parameter
 * @param offset of the number in the object, or of the buffer's pointer behind the parameter
 * @param bytes of one number
 */
@NullMarked
public record Effect(Kind kind, String stub, String place, int offset, int bytes, int count) {
  private static final Pattern NAME =
      Pattern.compile("(READ|SET|FILL|CALLBACK) (\\S*) (\\S+)\\+(\\d{1,7}) ([1248])x(\\d{1,3})");

  /** Native runs pass this many words to a callback or a weak function. */
  private static final int MAX_ARGUMENTS = 6;

  public enum Kind {
    /** A volatile object has a new value when it is read. The calls are its reads. */
    READ,
    /** A stub sets a variable, or a member of the structure around its argument. */
    SET,
    /** A stub fills a buffer that its argument has a pointer to. */
    FILL,
    /** A stub calls the function that it gets. */
    CALLBACK
  }

  public static Optional<Effect> named(String name) {
    return Optional.of(name)
        .filter(it -> it.contains(" "))
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .map(
            it ->
                new Effect(
                    Kind.valueOf(it.group(1)),
                    it.group(2),
                    it.group(3),
                    Integer.parseInt(it.group(4)),
                    Integer.parseInt(it.group(5)),
                    Integer.parseInt(it.group(6))))
        .filter(
            it ->
                it.isOfObject()
                    || it.place.matches(
                        it.kind == Kind.FILL ? "\\d{1,2}(>\\d{1,7})?" : "\\d{1,2}"));
  }

  public static Stream<Effect> in(InputVector inputs) {
    return inputs.stubCalls().stream().flatMap(call -> named(call.function()).stream()).distinct();
  }

  public String name() {
    return kind + " " + stub + " " + place + "+" + offset + " " + bytes + "x" + count;
  }

  public boolean isOfObject() {
    return kind == Kind.READ || kind == Kind.SET;
  }

  public int parameter() {
    return Integer.parseInt(place.split(">", -1)[0]);
  }

  /**
   * If the buffer is two pointers away, the offset of the first in the parameter's structure; or
   * -1.
   */
  public int via() {
    return place.contains(">") ? Integer.parseInt(place.split(">", -1)[1]) : -1;
  }

  /** Names an object by the pointers that lead to it, which is the same in every layout. */
  public static Optional<String> placeOf(InputObject object, InputLayout layout) {
    return object.id() >= layout.objects().size()
        ? Optional.empty()
        : switch (object.origin()) {
          case InputObject.Parameter(int index) -> Optional.of("#" + index);
          case InputObject.Fixed(long address) -> Optional.of("0x" + Long.toHexString(address));
          case InputObject.Pointee(int owner, long at) ->
              placeOf(layout.objects().get(owner), layout).map(it -> it + ">" + at);
          case InputObject.Global it -> Optional.of(it.irName());
          // The name of a static local has a dot, and no test can use it.
          default -> object.variable().filter(name -> !name.contains("."));
        };
  }

  public Optional<InputObject> object(InputLayout layout) {
    return layout.objects().stream()
        .filter(it -> isOfObject() && placeOf(it, layout).filter(place::equals).isPresent())
        .findFirst()
        .filter(it -> offset + bytes <= it.sizeBytes());
  }

  public CType.Int number() {
    return unsigned(bytes);
  }

  public static CType.Int unsigned(int bytes) {
    return switch (bytes) {
      case 1 -> CType.Int.OCTET;
      case 2 -> new CType.Int("unsigned short", Short.SIZE, false, CType.IntKind.OTHER, bytes);
      case 4 -> CType.Int.UNSIGNED;
      default -> new CType.Int("unsigned long long", Long.SIZE, false, CType.IntKind.OTHER, bytes);
    };
  }

  /** The type of its values; empty if the source has no such stub or parameter. */
  public Optional<CType> type(SourceModel source) {
    return switch (kind) {
      case READ -> Optional.of(number());
      case SET -> source.function(stub).filter(it -> !it.defined()).map(_ -> number());
      case FILL -> pointee(source).map(_ -> new CType.Array(number(), count));
      case CALLBACK -> callback(source).map(it -> arguments(it, source));
    };
  }

  public Optional<CType> pointee(SourceModel source) {
    return source.function(stub).filter(it -> !it.defined()).stream()
        .flatMap(it -> it.type().parameters().stream())
        .skip(parameter())
        .findFirst()
        .flatMap(
            it ->
                it instanceof CType.Pointer pointer
                    ? Optional.of(pointer.pointee())
                    : Optional.empty());
  }

  public Optional<CType.Function> callback(SourceModel source) {
    return pointee(source)
        .filter(CType.Function.class::isInstance)
        .map(CType.Function.class::cast)
        .filter(it -> passesWords(it, source));
  }

  /**
   * The parameter of the stub that the callback gets as an argument, such as its context; or -1.
   */
  public int forwarded(int argument, SourceModel source) {
    List<CType> taken = callback(source).orElseThrow().parameters();
    CType type = taken.get(argument);
    return type instanceof CType.Pointer && taken.lastIndexOf(type) == argument
        ? source.function(stub).orElseThrow().type().parameters().lastIndexOf(type)
        : -1;
  }

  /** One word for each argument. */
  private CType arguments(CType.Function callback, SourceModel source) {
    int word = source.pointerBytes();
    List<CType> types = callback.parameters();
    CType.Record all = new CType.Record("", false);
    all.complete(
        (long) word * MAX_ARGUMENTS,
        word,
        IntStream.range(0, types.size())
            .filter(i -> forwarded(i, source) < 0)
            .mapToObj(
                i ->
                    new CType.Field(
                        "argument" + (i + 1), types.get(i), (long) i * word * Byte.SIZE, -1))
            .toList());
    return all;
  }

  /** Whether a function takes and returns only what fits a register for integers. */
  static boolean passesWords(CType.Function type, SourceModel source) {
    return !type.variadic()
        && type.parameters().size() <= MAX_ARGUMENTS
        && Stream.concat(type.parameters().stream(), Stream.of(type.result()))
            .allMatch(
                it ->
                    it instanceof CType.Void
                        || it instanceof CType.Pointer
                        || (it.isInteger() && it.sizeBytes() <= source.pointerBytes()));
  }

  /** What reports call the values of one of its calls. */
  public String label(InputLayout layout, int call) {
    String what =
        object(layout)
            .flatMap(
                it ->
                    ScalarCell.of(it).stream()
                        .filter(cell -> cell.bitOffset() == (long) offset * Byte.SIZE)
                        .findFirst())
            .map(ScalarCell::path)
            .orElse(kind == Kind.CALLBACK ? "callback" : "buffer");
    return what + (kind == Kind.READ ? " at read " : " in " + stub + " call ") + (call + 1);
  }
}
