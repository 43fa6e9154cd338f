package org.farkas.cli.prelink;

import static java.lang.constant.ConstantDescs.CD_Character;
import static java.lang.constant.ConstantDescs.CD_Number;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_char;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A lambda or method reference that captures values. It becomes a class that calls a bridge in its
 * host, which may use the host's private members.
 */
@NullMarked
record LambdaSite(InvokeDynamicInstruction site) {
  static final String FACTORY = "linked$of";

  static boolean fits(InvokeDynamicInstruction site) {
    return site.bootstrapMethod().methodName().equals("metafactory")
        && site.typeSymbol().parameterCount() > 0;
  }

  private List<ClassDesc> captured() {
    return site.typeSymbol().parameterList();
  }

  /** The erased type of the interface's method. */
  private MethodTypeDesc erased() {
    return (MethodTypeDesc) site.bootstrapArgs().getFirst();
  }

  MethodTypeDesc bridgeType() {
    return erased().insertParameterTypes(0, site.typeSymbol().parameterArray());
  }

  void bridge(CodeBuilder code) {
    DirectMethodHandleDesc target = (DirectMethodHandleDesc) site.bootstrapArgs().get(1);
    MethodTypeDesc exact = (MethodTypeDesc) site.bootstrapArgs().get(2);
    if (target.kind() == DirectMethodHandleDesc.Kind.CONSTRUCTOR) {
      code.new_(target.owner()).dup();
    }
    int first = captured().size();
    for (int i = 0; i < bridgeType().parameterCount(); i++) {
      load(code, bridgeType(), i);
      if (i >= first) {
        ClassDesc given = exact.parameterType(i - first);
        ClassDesc wanted = target.invocationType().parameterType(i);
        convert(code, erased().parameterType(i - first), given);
        if (given.isPrimitive() || wanted.isPrimitive()) {
          convert(code, given, wanted);
        }
      }
    }
    Opcode call =
        switch (target.kind()) {
          case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
          case VIRTUAL -> Opcode.INVOKEVIRTUAL;
          case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
          default -> Opcode.INVOKESPECIAL;
        };
    code.invoke(
        call,
        target.owner(),
        target.methodName(),
        MethodTypeDesc.ofDescriptor(target.lookupDescriptor()),
        target.isOwnerInterface());
    convert(code, target.invocationType().returnType(), erased().returnType());
    code.return_(TypeKind.from(erased().returnType()));
  }

  byte[] asClass(ClassDesc own, Consumer<CodeBuilder> callOfBridge) {
    return ClassFile.of()
        .build(
            own,
            it -> {
              it.withFlags(ClassFile.ACC_FINAL | ClassFile.ACC_SYNTHETIC)
                  .withInterfaceSymbols(site.typeSymbol().returnType());
              for (int i = 0; i < captured().size(); i++) {
                it.withField(
                    "value" + i, captured().get(i), ClassFile.ACC_PRIVATE | ClassFile.ACC_FINAL);
              }
              MethodTypeDesc constructor = site.typeSymbol().changeReturnType(CD_void);
              it.withMethodBody(
                  INIT_NAME, constructor, ClassFile.ACC_PRIVATE, code -> construct(code, own));
              it.withMethodBody(
                  FACTORY,
                  site.typeSymbol(),
                  ClassFile.ACC_STATIC,
                  code ->
                      loadAll(code.new_(own).dup(), constructor)
                          .invokespecial(own, INIT_NAME, constructor)
                          .areturn());
              it.withMethodBody(
                  site.name().stringValue(),
                  erased(),
                  ClassFile.ACC_PUBLIC,
                  code -> forward(code, own, callOfBridge));
            });
  }

  private void construct(CodeBuilder code, ClassDesc own) {
    code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void);
    for (int i = 0; i < captured().size(); i++) {
      load(code.aload(0), site.typeSymbol(), i).putfield(own, "value" + i, captured().get(i));
    }
    code.return_();
  }

  private void forward(CodeBuilder code, ClassDesc own, Consumer<CodeBuilder> callOfBridge) {
    for (int i = 0; i < captured().size(); i++) {
      code.aload(0).getfield(own, "value" + i, captured().get(i));
    }
    callOfBridge.accept(loadAll(code, erased()));
    code.return_(TypeKind.from(erased().returnType()));
  }

  private static CodeBuilder loadAll(CodeBuilder code, MethodTypeDesc type) {
    IntStream.range(0, type.parameterCount()).forEach(i -> load(code, type, i));
    return code;
  }

  private static CodeBuilder load(CodeBuilder code, MethodTypeDesc type, int parameter) {
    return code.loadLocal(
        TypeKind.from(type.parameterType(parameter)), code.parameterSlot(parameter));
  }

  /** The conversions that {@link java.lang.invoke.LambdaMetafactory} specifies. */
  private static void convert(CodeBuilder code, ClassDesc from, ClassDesc to) {
    if (from.equals(to) || to.equals(CD_void)) {
      return; // a return discards what is left on the stack
    }
    if (from.isPrimitive() && to.isPrimitive()) {
      code.conversion(TypeKind.from(from), TypeKind.from(to));
    } else if (from.isPrimitive()) {
      code.invokestatic(boxed(from), "valueOf", MethodTypeDesc.of(boxed(from), from));
    } else if (to.isPrimitive()) {
      ClassDesc plain = from.equals(CD_Character) ? CD_char : to;
      ClassDesc box = plain.equals(CD_boolean) || plain.equals(CD_char) ? boxed(plain) : CD_Number;
      code.checkcast(box)
          .invokevirtual(box, plain.displayName() + "Value", MethodTypeDesc.of(plain));
      convert(code, plain, to);
    } else if (!to.equals(CD_Object)) {
      code.checkcast(to);
    }
  }

  static ClassDesc boxed(ClassDesc primitive) {
    return ClassDesc.of(
        MethodType.methodType(Class.forPrimitiveName(primitive.displayName()))
            .wrap()
            .returnType()
            .getName());
  }
}
