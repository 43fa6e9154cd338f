package org.farkas.jvm.sequence;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.NullMarked;

/** What a test in the subject's package may use without reflection, at the subject's release. */
@NullMarked
public final class Visibility {
  private static final Map<String, Set<String>> JDK_MEMBERS = new ConcurrentHashMap<>();

  private final String packageName;
  private final int release;
  private final Map<Class<?>, Boolean> classes = new HashMap<>();

  public Visibility(String packageName, int release) {
    this.packageName = packageName;
    this.release = release;
  }

  public String packageName() {
    return packageName;
  }

  public static boolean isJdk(Class<?> type) {
    return type.getModule().isNamed();
  }

  public boolean allows(Class<?> type) {
    Boolean known = classes.get(type);
    if (known == null) {
      known =
          type.isArray() ? allows(type.getComponentType()) : type.isPrimitive() || canName(type);
      classes.put(type, known);
    }
    return known;
  }

  private boolean canName(Class<?> type) {
    if (type.getCanonicalName() == null
        || type.isSynthetic()
        || !allows(type.getModifiers(), type)
        || !SourceVersion.isName(type.getCanonicalName())) {
      return false;
    }
    return (type.getDeclaringClass() == null || allows(type.getDeclaringClass()))
        && (!isJdk(type)
            || (type.getName().matches("(javax?|org)\\..*") && !jdkMembers(type).isEmpty()));
  }

  public boolean allows(JavaType type) {
    return type.parts().allMatch(part -> allows(part.raw()));
  }

  /** Whether a member is visible, if its class is. */
  public boolean allows(Member member) {
    Class<?> owner = member.getDeclaringClass();
    return !member.isSynthetic()
        && allows(member.getModifiers(), owner)
        && (member instanceof Constructor || SourceVersion.isName(member.getName()))
        && (!(member instanceof Executable code)
            || Stream.of(code.getParameterTypes()).allMatch(this::allows))
        && (!isJdk(owner) || jdkMembers(owner).contains(Operation.key(member)));
  }

  private boolean allows(int modifiers, Class<?> owner) {
    return Modifier.isPublic(modifiers)
        || (!Modifier.isPrivate(modifiers) && owner.getPackageName().equals(packageName));
  }

  /** The type itself, or the nearest supertype that a test can declare. */
  public JavaType denotable(JavaType type) {
    if (type instanceof JavaType.Wildcard wildcard) {
      return wildcard.lower() ? JavaType.Plain.OBJECT : denotable(wildcard.bound());
    }
    if (allows(type)) {
      return type;
    }
    Class<?> raw = type.raw();
    return Stream.concat(
            Stream.<Class<?>>iterate(
                raw, each -> each != null && each != Object.class, Class::getSuperclass),
            Stream.of(raw.getInterfaces()))
        .filter(this::allows)
        .findFirst()
        .map(JavaType::of)
        .orElse(JavaType.Plain.OBJECT);
  }

  /**
   * The members of a JDK class in the release that are not deprecated, from javac's {@code ct.sym};
   * none if the class is newer.
   */
  private Set<String> jdkMembers(Class<?> type) {
    return JDK_MEMBERS.computeIfAbsent(
        release + type.getName(), _ -> JdkSignatures.members(type, release));
  }
}
