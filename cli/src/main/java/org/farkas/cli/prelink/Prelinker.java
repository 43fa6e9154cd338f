package org.farkas.cli.prelink;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A step of the build that replaces Java's dynamic call sites by plain code with the same meaning.
 * Without the optimising compiler, lambdas, type switches and the methods of records otherwise take
 * a tenth of a run. Farkas works without this step.
 */
@NullMarked
public final class Prelinker {
  private static final String SUFFIX = ".class";

  /** Follows the name of a class in those of its lambdas. */
  private static final String LAMBDA = "$$Linked";

  private final ClassModel model;
  private final ClassDesc host;
  private final boolean inInterface;
  private final List<Consumer<ClassBuilder>> methods = new ArrayList<>();
  private final Map<ClassDesc, byte[]> classes = new LinkedHashMap<>();

  private Prelinker(ClassModel model) {
    this.model = model;
    this.host = model.thisClass().asSymbol();
    this.inInterface = model.flags().has(AccessFlag.INTERFACE);
  }

  /** Rewrites folders of classes. All that they use must be on the class path. */
  public static void main(String[] folders) throws IOException {
    for (String folder : folders) {
      List<Path> files;
      try (Stream<Path> all = Files.walk(Path.of(folder))) {
        files = all.filter(each -> each.toString().endsWith(SUFFIX)).toList();
      }
      for (Path file : files) {
        if (isStale(file)) {
          Files.delete(file);
        }
      }
      files.parallelStream().filter(each -> hostOf(each).isEmpty()).forEach(Prelinker::rewrite);
    }
  }

  private static Optional<Path> hostOf(Path lambda) {
    String name = String.valueOf(lambda.getFileName());
    int end = name.indexOf(LAMBDA);
    return end < 0
        ? Optional.empty()
        : Optional.of(lambda.resolveSibling(name.substring(0, end) + SUFFIX));
  }

  /** Whether it is the lambda of a class that has been deleted, or compiled again. */
  private static boolean isStale(Path file) throws IOException {
    Path host = hostOf(file).orElse(null);
    return host != null
        && !(Files.exists(host)
            && Files.readString(host, StandardCharsets.ISO_8859_1).contains(LAMBDA + 0));
  }

  private static void rewrite(Path file) {
    try {
      Prelinker linker = new Prelinker(ClassFile.of().parse(file));
      for (Map.Entry<ClassDesc, byte[]> each : linker.linked().entrySet()) {
        Path partial = Files.write(Path.of(file + ".part"), each.getValue());
        Files.move(
            partial,
            file.resolveSibling(each.getKey().displayName() + SUFFIX),
            StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The new classes, and then this one; none if it has no such call site, or would be invalid. */
  private Map<ClassDesc, byte[]> linked() {
    if (model.constantPool().bootstrapMethodCount() == 0) {
      return Map.of();
    }
    byte[] bytes =
        ClassFile.of()
            .transformClass(
                model,
                ClassTransform.transformingMethodBodies(this::link)
                    .andThen(
                        ClassTransform.endHandler(it -> methods.forEach(each -> each.accept(it)))));
    if (methods.isEmpty() || !ClassFile.of().verify(bytes).isEmpty()) {
      return Map.of();
    }
    classes.put(host, bytes);
    return classes;
  }

  private void link(CodeBuilder code, CodeElement element) {
    if (!(element instanceof InvokeDynamicInstruction site)) {
      code.with(element);
    } else if (LambdaSite.fits(site)) {
      LambdaSite lambda = new LambdaSite(site);
      ClassDesc own =
          ClassDesc.ofInternalName(model.thisClass().asInternalName() + LAMBDA + classes.size());
      classes.put(own, lambda.asClass(own, method(lambda.bridgeType(), lambda::bridge)));
      code.invokestatic(own, LambdaSite.FACTORY, site.typeSymbol());
    } else {
      PatternSites.bodyOf(site)
          .ifPresentOrElse(
              body -> method(site.typeSymbol(), body).accept(code), () -> code.with(element));
    }
  }

  /** Adds a static method, and returns what writes a call of it. */
  private Consumer<CodeBuilder> method(MethodTypeDesc type, Consumer<CodeBuilder> body) {
    String name = "linked$" + methods.size();
    int flags =
        ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC | (inInterface ? ClassFile.ACC_PUBLIC : 0);
    methods.add(it -> it.withMethodBody(name, type, flags, body));
    return code -> code.invokestatic(host, name, type, inInterface);
  }
}
