package org.farkas.cli.prelink;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_int;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The code for a switch over types, and for {@code equals} and {@code hashCode} of a record. */
@NullMarked
final class PatternSites {
  private static final ClassDesc OBJECTS = ClassDesc.of("java.util.Objects");

  private PatternSites() {}

  /** The body of a static method with the type of the site; empty for any other site. */
  static Optional<Consumer<CodeBuilder>> bodyOf(InvokeDynamicInstruction site) {
    List<ConstantDesc> arguments = site.bootstrapArgs();
    return switch (site.bootstrapMethod().owner().displayName() + "." + site.name().stringValue()) {
      case "SwitchBootstraps.typeSwitch" ->
          arguments.stream().allMatch(it -> it instanceof ClassDesc type && !type.isPrimitive())
              ? Optional.of(code -> typeSwitch(code, arguments))
              : Optional.empty();
      case "ObjectMethods.equals" ->
          Optional.of(code -> equality(code, (ClassDesc) arguments.getFirst(), fields(arguments)));
      case "ObjectMethods.hashCode" -> Optional.of(code -> hash(code, fields(arguments)));
      default -> Optional.empty();
    };
  }

  /** Gives the first matching label from the index in the second parameter. */
  private static void typeSwitch(CodeBuilder code, List<ConstantDesc> labels) {
    code.aload(0).ifThen(Opcode.IFNULL, it -> it.iconst_m1().ireturn());
    for (int i = 0; i < labels.size(); i++) {
      Label next = code.newLabel();
      code.aload(0).instanceOf((ClassDesc) labels.get(i)).ifeq(next);
      code.iload(1).loadConstant(i).if_icmpgt(next).loadConstant(i).ireturn().labelBinding(next);
    }
    code.loadConstant(labels.size()).ireturn();
  }

  private static List<DirectMethodHandleDesc> fields(List<ConstantDesc> arguments) {
    return arguments.stream().skip(2).map(DirectMethodHandleDesc.class::cast).toList();
  }

  private static void equality(
      CodeBuilder code, ClassDesc record, List<DirectMethodHandleDesc> fields) {
    Label different = code.newLabel();
    code.aload(0).aload(1).ifThen(Opcode.IF_ACMPEQ, it -> it.iconst_1().ireturn());
    code.aload(1).instanceOf(record).ifeq(different).aload(1).checkcast(record).astore(1);
    for (DirectMethodHandleDesc field : fields) {
      ClassDesc type = field.invocationType().returnType();
      code.aload(0).getfield(record, field.methodName(), type);
      code.aload(1).getfield(record, field.methodName(), type);
      if (type.isPrimitive()) {
        code.invokestatic(LambdaSite.boxed(type), "compare", MethodTypeDesc.of(CD_int, type, type))
            .ifne(different);
      } else {
        code.invokestatic(OBJECTS, "equals", MethodTypeDesc.of(CD_boolean, CD_Object, CD_Object))
            .ifeq(different);
      }
    }
    code.iconst_1().ireturn().labelBinding(different).iconst_0().ireturn();
  }

  /** Gives the JDK's values, so that hash tables keep their order. */
  private static void hash(CodeBuilder code, List<DirectMethodHandleDesc> fields) {
    code.iconst_0();
    for (DirectMethodHandleDesc field : fields) {
      ClassDesc type = field.invocationType().returnType();
      code.bipush(31).imul().aload(0).getfield(field.owner(), field.methodName(), type);
      code.invokestatic(
              type.isPrimitive() ? LambdaSite.boxed(type) : OBJECTS,
              "hashCode",
              MethodTypeDesc.of(CD_int, type.isPrimitive() ? type : CD_Object))
          .iadd();
    }
    code.ireturn();
  }
}
