package org.farkas.jvm.seeds;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.farkas.base.DebugLog;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;

/**
 * Follows one path through a test, and lists its calls of other code. It enters the helpers and
 * lambdas of the test classes, takes no conditional jump, and passes each loop once. Nothing runs,
 * so the list is only a guess at what the test does.
 */
@NullMarked
final class TestInterpreter extends Interpreter<Cell> {
  private static final int MAX_INSTRUCTIONS = 10_000;
  private static final int MAX_DEPTH = 8;
  private static final int MAX_TEXT_LENGTH = 1_000;
  private static final Pattern FRAMEWORK =
      Pattern.compile(
          "(org/(junit|testng|mockito|assertj|hamcrest|easymock)|junit|com/google/common/truth)/.*");

  /** Knows the size of each instruction's result. */
  private static final BasicInterpreter SIZES = new BasicInterpreter();

  final List<Datum.Call> calls = new ArrayList<>();

  /** The constants that it passes to anything but an assertion. */
  final Set<Object> literals = new LinkedHashSet<>();

  private final TestClasses classes;
  private final Map<String, Cell> statics = new HashMap<>();
  private final Set<String> initialised = new HashSet<>();
  private int instructions;
  private int depth;

  TestInterpreter(TestClasses classes) {
    super(Opcodes.ASM9);
    this.classes = classes;
  }

  /** Follows a method of a test class; missing arguments are unknown. */
  Cell run(MethodNode method, List<? extends Cell> arguments) {
    Cell unknown = newValue(Type.getReturnType(method.desc));
    if (depth >= MAX_DEPTH || method.instructions.size() == 0) {
      return unknown;
    }
    depth++;
    try {
      Frame<Cell> frame = frame(method, arguments);
      for (AbstractInsnNode each = method.instructions.getFirst();
          each != null && instructions++ < MAX_INSTRUCTIONS;
          each = each.getNext()) {
        int opcode = each.getOpcode();
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) {
          return frame.pop();
        } else if (opcode == Opcodes.RETURN || opcode == Opcodes.ATHROW) {
          break;
        } else if (opcode == Opcodes.GOTO) {
          AbstractInsnNode target = ((JumpInsnNode) each).label;
          boolean forward = method.instructions.indexOf(target) > method.instructions.indexOf(each);
          each = forward ? target : each;
        } else if (opcode >= 0) {
          frame.execute(each, this);
        }
      }
    } catch (AnalyzerException | IndexOutOfBoundsException e) {
      DebugLog.log("no more seeds in %s: %s", method.name, e); // the path is not a real one
    } finally {
      depth--;
    }
    return unknown;
  }

  private Frame<Cell> frame(MethodNode method, List<? extends Cell> arguments) {
    Frame<Cell> frame = new Frame<>(method.maxLocals, method.maxStack);
    IntStream.range(0, method.maxLocals).forEach(i -> frame.setLocal(i, newValue(null)));
    List<Type> types = new ArrayList<>(List.of(Type.getArgumentTypes(method.desc)));
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      types.addFirst(Type.getType(Object.class));
    }
    for (int i = 0, local = 0; i < types.size(); local += types.get(i++).getSize()) {
      frame.setLocal(local, i < arguments.size() ? arguments.get(i) : newValue(types.get(i)));
    }
    return frame;
  }

  @Override
  public Cell newValue(@Nullable Type type) {
    return new Cell(type == null ? 1 : Math.max(1, type.getSize()), Datum.unknown());
  }

  private static Cell cell(@Nullable BasicValue sized, Datum datum) {
    return new Cell(sized == null ? 1 : sized.getSize(), datum);
  }

  @Override
  public Cell newOperation(AbstractInsnNode instruction) throws AnalyzerException {
    Cell result = cell(SIZES.newOperation(instruction), constant(instruction));
    if (instruction instanceof TypeInsnNode creation && classes.has(creation.desc)) {
      result.testClass = creation.desc;
    } else if (instruction instanceof FieldInsnNode field && classes.has(field.owner)) {
      classes.hierarchy(field.owner).reversed().forEach(this::initialise);
      return statics.getOrDefault(staticName(field), result);
    } else if (instruction instanceof FieldInsnNode field) {
      result.datum = record(Messages.Kind.GET_FIELD, field, List.of());
    }
    return result;
  }

  private String staticName(FieldInsnNode field) {
    return classes.hierarchy(field.owner).stream()
            .filter(type -> type.fields.stream().anyMatch(each -> each.name.equals(field.name)))
            .map(type -> type.name)
            .findFirst()
            .orElse(field.owner)
        + "."
        + field.name;
  }

  private void initialise(ClassNode type) {
    if (initialised.add(type.name)) {
      type.methods.stream()
          .filter(each -> each.name.equals("<clinit>"))
          .forEach(each -> run(each, List.of()));
    }
  }

  private Datum constant(AbstractInsnNode instruction) {
    int opcode = instruction.getOpcode();
    return switch (MethodCode.constant(instruction).orElse(instruction)) {
      case Number number -> new Datum.Constant(number);
      case String text -> text(text);
      case Type type when !classes.has(type.getInternalName()) ->
          new Datum.ClassLiteral(type.getClassName());
      default -> opcode == Opcodes.ACONST_NULL ? new Datum.Constant(null) : Datum.unknown();
    };
  }

  /** The name of a test class could make a generated test load it. */
  private Datum text(String text) {
    return text.length() > MAX_TEXT_LENGTH || classes.has(text.replace('.', '/'))
        ? Datum.unknown()
        : new Datum.Constant(text);
  }

  @Override
  public Cell copyOperation(AbstractInsnNode instruction, Cell value) {
    return value;
  }

  @Override
  public Cell unaryOperation(AbstractInsnNode instruction, Cell value) throws AnalyzerException {
    Cell result = cell(SIZES.unaryOperation(instruction, BasicValue.INT_VALUE), Datum.unknown());
    int opcode = instruction.getOpcode();
    if (opcode == Opcodes.CHECKCAST) {
      return value;
    }
    if ((opcode == Opcodes.NEWARRAY || opcode == Opcodes.ANEWARRAY)
        && value.index() >= 0
        && value.index() <= JdkValues.MAX_ELEMENTS) {
      Datum empty = new Datum.Constant(opcode == Opcodes.NEWARRAY ? 0 : null);
      return Cell.holding(Collections.nCopies(value.index(), empty));
    }
    if (instruction instanceof FieldInsnNode field) {
      if (opcode == Opcodes.PUTSTATIC) {
        statics.put(staticName(field), value);
      } else if (classes.has(field.owner)) {
        return value.fields.getOrDefault(field.name, result);
      } else {
        result.datum = record(Messages.Kind.GET_FIELD, field, List.of(value));
      }
    }
    return result;
  }

  @Override
  public Cell binaryOperation(AbstractInsnNode instruction, Cell first, Cell second)
      throws AnalyzerException {
    Cell result =
        cell(
            SIZES.binaryOperation(instruction, BasicValue.INT_VALUE, BasicValue.INT_VALUE),
            Datum.unknown());
    int opcode = instruction.getOpcode();
    if (instruction instanceof FieldInsnNode field) {
      if (classes.has(field.owner)) {
        first.fields.put(field.name, second);
      } else {
        result.datum = record(Messages.Kind.SET_FIELD, field, List.of(first, second));
      }
    } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      itemsAround(first, second).ifPresent(items -> result.datum = items.get(second.index()));
    }
    return result;
  }

  @Override
  public Cell ternaryOperation(AbstractInsnNode instruction, Cell array, Cell index, Cell value) {
    itemsAround(array, index).ifPresent(items -> items.set(index.index(), value.now()));
    return value;
  }

  private static Optional<List<Datum>> itemsAround(Cell array, Cell index) {
    return Optional.ofNullable(array.items)
        .filter(each -> index.index() >= 0 && index.index() < each.size());
  }

  @Override
  public Cell naryOperation(AbstractInsnNode instruction, List<? extends Cell> values)
      throws AnalyzerException {
    Cell result = cell(SIZES.naryOperation(instruction, List.of()), Datum.unknown());
    if (instruction instanceof MethodInsnNode call) {
      return invoke(call, values, result);
    }
    if (instruction instanceof InvokeDynamicInsnNode dynamic) {
      if (dynamic.name.equals("makeConcatWithConstants")) {
        result.datum = concatenation((String) dynamic.bsmArgs[0], values);
      } else if (dynamic.bsmArgs.length > 1
          && dynamic.bsmArgs[1] instanceof Handle lambda
          && lambda.getName().startsWith("lambda$")) {
        classes
            .method(lambda.getOwner(), lambda.getName(), lambda.getDesc())
            .ifPresent(each -> run(each, values));
      }
    }
    return result;
  }

  private Datum concatenation(String recipe, List<? extends Cell> values) {
    Iterator<String> parts = List.of(recipe.split("\u0001", -1)).iterator();
    StringBuilder text = new StringBuilder(parts.next());
    for (Cell each : values) {
      if (!(each.datum instanceof Datum.Constant constant) || !parts.hasNext()) {
        return Datum.unknown();
      }
      text.append(constant.value()).append(parts.next());
    }
    return text(text.toString());
  }

  private Cell invoke(MethodInsnNode call, List<? extends Cell> values, Cell result) {
    boolean virtual =
        call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
    String owner =
        virtual && !values.getFirst().testClass.isEmpty()
            ? values.getFirst().testClass
            : call.owner;
    if (classes.has(owner)) {
      return classes
          .method(owner, call.name, call.desc)
          .map(each -> run(each, values))
          .orElse(result);
    }
    Optional<Cell> evaluated = JdkValues.evaluate(call, values);
    if (evaluated.isPresent()) {
      return evaluated.get();
    }
    List<Datum> arguments = values.stream().map(Cell::now).toList();
    if (!call.name.matches("(assert|fail).*")) {
      arguments.forEach(this::noteLiterals);
    }
    if (FRAMEWORK.matcher(call.owner).matches()) {
      return result;
    }
    if (!call.name.equals("<init>")) {
      boolean hasReceiver = call.getOpcode() != Opcodes.INVOKESTATIC;
      result.datum =
          record(Messages.Kind.METHOD, call.owner, call.name, call.desc, hasReceiver, arguments);
    } else if (values.getFirst().testClass.isEmpty()) {
      List<Datum> rest = arguments.subList(1, arguments.size());
      values.getFirst().datum =
          record(Messages.Kind.CONSTRUCTOR, call.owner, call.name, call.desc, false, rest);
    }
    return result;
  }

  private void noteLiterals(Datum datum) {
    if (datum instanceof Datum.Constant(Object value) && value != null) {
      literals.add(value);
    } else if (datum instanceof Datum.Elements(List<Datum> items)) {
      items.forEach(this::noteLiterals);
    }
  }

  private Datum record(Messages.Kind kind, FieldInsnNode field, List<Cell> values) {
    return record(
        kind,
        field.owner,
        field.name,
        field.desc,
        !values.isEmpty(),
        values.stream().map(Cell::now).toList());
  }

  private Datum record(
      Messages.Kind kind,
      String owner,
      String name,
      String descriptor,
      boolean hasReceiver,
      List<Datum> arguments) {
    calls.add(
        new Datum.Call(kind, owner.replace('/', '.'), name, descriptor, hasReceiver, arguments));
    return new Datum.Result(calls.size() - 1);
  }

  @Override
  public void returnOperation(AbstractInsnNode instruction, Cell value, Cell expected) {}

  @Override
  public Cell merge(Cell first, Cell second) {
    return first;
  }
}
