package org.farkas.jvm.sequence;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.farkas.jvm.agent.ForbiddenCalls;
import org.jspecify.annotations.NullMarked;

/**
 * How tests build their inputs from the JDK. They may use any public member that {@link
 * ForbiddenCalls} allows, unless it stands for a part of the machine or its result varies.
 */
@NullMarked
public final class JdkTypes {
  /**
   * Classes that stand for the JVM, a device or a service. The guards do not see what the JDK does
   * inside them.
   */
  private static final Pattern RESOURCES =
      Pattern.compile(
          "java\\.lang\\.(System|Runtime|Process|Thread|Class|Module|Package|Security|StackWalker|Enum|Record|Number|[a-z]+\\.).*"
              + "|java\\.io\\.(File\\w|Piped|Console|Random).*|java\\.nio\\.(channels|file)\\.(?!Paths|attribute\\.FileTime).*"
              + "|java\\.net\\.(\\w*(Socket|Connection|Loader|Selector|Handler|Interface|Cache)|Authenticator|http\\.(HttpClient|WebSocket).*)"
              + "|java\\.util\\.(Timer|ServiceLoader|ResourceBundle|Formatter|(prefs|spi)\\..*|(zip|jar)\\.\\w+File|logging\\.(\\w*Handler|LogManager))"
              + "|java\\.util\\.concurrent\\.(\\w*(Executor|ForkJoin|Publisher|ThreadLocal|Scope).*)"
              + "|java\\.sql\\.DriverManager|java\\.security\\.(Security|Policy|Provider|AccessController|KeyStore|\\w*Generator|SecureRandom)"
              + "|java\\.awt\\.(?!geom|image\\.BufferedImage$|(Color|Font|Point|Polygon|Rectangle|Dimension|Insets|BasicStroke)$).*"
              + "|java\\.(applet|beans\\.(?!Property)|rmi).*|javax\\.(swing|sound|print|imageio|script|tools|smartcardio|net|rmi|sql|security\\.(sasl|auth\\.(login|kerberos))).*"
              + "|javax\\.naming\\.(spi\\..*|.*Context)|javax\\.management\\.(MBeanServer\\w*|(loading|monitor|timer|remote\\.rmi)\\..*|remote\\.JMXConnector\\w*)"
              + "|javax\\.xml\\.(parsers|validation|catalog|xpath|crypto|transform)\\.\\w+|org\\.ietf\\..*");

  private static final Pattern PLAIN_PACKAGES =
      Pattern.compile(
          "java\\.(lang|io|math|time.*|text|nio(\\.charset|\\.file)?|util(\\.regex|\\.stream)?|awt.*)");

  private static final Map<Class<?>, List<String>> IMPLEMENTATIONS = new ConcurrentHashMap<>();

  /** Members whose results depend on the time, the machine or chance, or that have effects. */
  private static final Pattern AVOIDED =
      Pattern.compile(
          ".*\\.(now|\\w*[rR]andom\\w*|probablePrime|system\\w*|tick\\w*|\\w+Async|allocateDirect|null(OutputStream|Writer)|wait|sleep|timed\\w+|notify\\w*|getClass|hashCode|clone|printStackTrace|parallel\\w*|\\w*Default\\w*)\\(.*"
              + "|java\\.util\\.(Date|Random|SplittableRandom)\\.<init>\\(\\).*|java\\.util\\.Calendar\\.getInstance.*"
              + "|java\\.util\\.GregorianCalendar\\.<init>\\([^I].*|java\\.io\\.File\\.(?!<init>\\(Ljava/lang/String;\\)).*"
              + "|java\\.io\\.Print\\w+\\.<init>\\(Ljava/(lang/String|io/File);.*"
              + "|javax\\.xml\\.transform\\.stream\\.StreamResult\\.<init>\\(Ljava/(lang/String|io/File);.*"
              + "|java\\.util\\.logging\\.Logger\\.(?!getGlobal).*|java\\.util\\.Optional\\.ofNullable.*"
              + "|java\\.util\\.concurrent\\.CompletableFuture\\.(join|get|\\w+Timeout)\\(.*"
              + "|java\\.io\\.(ByteArrayInputStream|CharArrayReader)\\.<init>\\(\\[.II.*"
              + "|java\\.net\\.Inet\\w+\\.(?!getLoopbackAddress|<init>\\(Ljava/net).*"
              + "|java\\.util\\.concurrent\\.\\w+\\.(await\\w*|acquire\\w*|take\\w*|exchange|get)\\((\\)|J).*"
              + "|javax\\.management\\.remote\\.JMXServiceURL\\.<init>\\(Ljava/lang/String;L.*"
              + "|java\\.net\\.URL\\.(?!<init>\\(Ljava/lang/String;\\)).*|java\\.nio\\.file\\.Paths\\.get\\(Ljava/net.*");

  /** For an abstract type, the classes that make one. */
  private static final Map<String, String> MAKERS =
      Map.ofEntries(
          Map.entry("java.lang.Appendable", "java.lang.StringBuilder java.io.StringWriter"),
          Map.entry("java.lang.CharSequence", "java.lang.StringBuilder"),
          Map.entry("java.lang.Number", "java.math.BigDecimal java.math.BigInteger"),
          Map.entry("java.lang.Readable", "java.io.StringReader"),
          Map.entry("java.lang.Throwable", "java.lang.RuntimeException java.io.IOException"),
          Map.entry("java.io.Reader", "java.io.StringReader java.io.BufferedReader"),
          Map.entry("java.io.Writer", "java.io.StringWriter"),
          Map.entry("java.io.InputStream", "java.io.ByteArrayInputStream"),
          Map.entry("java.io.OutputStream", "java.io.ByteArrayOutputStream"),
          Map.entry("java.io.DataInput", "java.io.DataInputStream"),
          Map.entry("java.io.DataOutput", "java.io.DataOutputStream"),
          Map.entry("java.io.ObjectOutput", "java.io.ObjectOutputStream"),
          Map.entry("java.nio.file.Path", "java.nio.file.Paths"),
          Map.entry("java.net.SocketAddress", "java.net.InetSocketAddress"),
          Map.entry("java.nio.Buffer", "java.nio.ByteBuffer"),
          Map.entry("java.nio.charset.Charset", "java.nio.charset.StandardCharsets"),
          Map.entry("java.nio.charset.CharsetEncoder", "java.nio.charset.Charset#newEncoder"),
          Map.entry("java.nio.charset.CharsetDecoder", "java.nio.charset.Charset#newDecoder"),
          Map.entry("java.text.Format", "java.text.DecimalFormat java.text.SimpleDateFormat"),
          Map.entry("java.text.DateFormat", "java.text.SimpleDateFormat"),
          Map.entry("java.time.ZoneId", "java.time.ZoneOffset"),
          Map.entry(
              "java.time.temporal.Temporal",
              "java.time.LocalDate java.time.LocalDateTime java.time.Instant"),
          Map.entry(
              "java.time.temporal.TemporalAccessor",
              "java.time.LocalDate java.time.LocalTime java.time.ZonedDateTime"),
          Map.entry("java.time.temporal.TemporalAmount", "java.time.Duration java.time.Period"),
          Map.entry("java.time.temporal.TemporalField", "java.time.temporal.ChronoField"),
          Map.entry("java.time.temporal.TemporalUnit", "java.time.temporal.ChronoUnit"),
          Map.entry("java.util.Calendar", "java.util.GregorianCalendar"),
          Map.entry("java.util.Enumeration", "java.util.Collections#enumeration"),
          Map.entry("java.util.Iterator", "java.util.List#iterator"),
          Map.entry("java.util.ListIterator", "java.util.List#listIterator"),
          Map.entry("java.util.Map$Entry", "java.util.AbstractMap$SimpleEntry"),
          Map.entry("java.util.concurrent.locks.Lock", "java.util.concurrent.locks.ReentrantLock"),
          Map.entry("java.util.random.RandomGenerator", "java.util.Random"),
          Map.entry("java.util.regex.Matcher", "java.util.regex.Pattern#matcher"),
          Map.entry("java.awt.Graphics", "java.awt.image.BufferedImage#createGraphics"),
          Map.entry("java.awt.Graphics2D", "java.awt.image.BufferedImage#createGraphics"),
          Map.entry("java.awt.Image", "java.awt.image.BufferedImage"),
          Map.entry("java.awt.geom.Point2D", "java.awt.geom.Point2D$Double"),
          Map.entry("java.awt.Paint", "java.awt.Color"),
          Map.entry("java.awt.Shape", "java.awt.Rectangle"));

  /** The only strings that tests pass to these classes. */
  private static final Map<String, List<String>> TEXTS =
      Map.ofEntries(
          Map.entry("java.io.File", List.of("missing-file.txt", "missing-folder/file")),
          Map.entry("java.nio.file.Paths", List.of("missing-file.txt", "missing-folder/file")),
          Map.entry("java.net.URL", List.of("file:missing-file.txt", "http://example.com/a?b=c")),
          Map.entry(
              "java.net.URI",
              List.of(
                  "https://user@example.com:8080/a/b?c=d#e",
                  "http://example.com",
                  "a/b",
                  "mailto:a@example.com")),
          Map.entry(
              "java.util.TimeZone",
              List.of("UTC", "GMT+02:00", "Europe/Paris", "America/New_York", "PST")),
          Map.entry("java.time.ZoneId", List.of("UTC", "Europe/Paris", "America/New_York")),
          Map.entry("java.util.UUID", List.of("123e4567-e89b-12d3-a456-426614174000")),
          Map.entry("java.util.Currency", List.of("EUR", "USD", "JPY")),
          Map.entry("java.nio.charset.Charset", List.of("UTF-8", "ISO-8859-1", "UTF-16")),
          Map.entry("java.text.SimpleDateFormat", List.of("yyyy-MM-dd", "HH:mm:ss")),
          Map.entry(
              "javax.management.ObjectName",
              List.of(
                  "com.example:type=Cache,name=a",
                  "com.example:type=Pool",
                  "com.example:*",
                  "type",
                  "name")),
          Map.entry(
              "javax.management.remote.JMXServiceURL", List.of("service:jmx:rmi://localhost/a")),
          Map.entry("javax.naming.ldap.LdapName", List.of("CN=a,O=example")),
          Map.entry("javax.security.auth.x500.X500Principal", List.of("CN=a,O=example")),
          Map.entry("java.security.MessageDigest", List.of("SHA-256", "MD5")));

  /** In order of preference; their iteration order does not depend on hash codes if possible. */
  private static final List<Class<?>> CONTAINERS =
      List.of(
          ArrayList.class,
          LinkedHashSet.class,
          LinkedHashMap.class,
          TreeSet.class,
          TreeMap.class,
          LinkedList.class,
          ArrayDeque.class,
          Vector.class,
          Stack.class,
          Hashtable.class,
          Properties.class,
          PriorityQueue.class,
          ConcurrentHashMap.class,
          java.util.concurrent.LinkedBlockingDeque.class);

  private static final Map<Class<?>, Class<?>> BOXES =
      Map.of(
          boolean.class,
          Boolean.class,
          char.class,
          Character.class,
          byte.class,
          Byte.class,
          short.class,
          Short.class,
          int.class,
          Integer.class,
          long.class,
          Long.class,
          float.class,
          Float.class,
          double.class,
          Double.class);

  private JdkTypes() {}

  public static Class<?> boxed(Class<?> type) {
    return BOXES.getOrDefault(type, type);
  }

  /** Whether values of the type are written as literals. */
  public static boolean isAtomic(Class<?> type) {
    return type == String.class || BOXES.containsValue(boxed(type));
  }

  /** The class that tests create for a collection or map type. */
  public static Optional<Class<?>> container(Class<?> type) {
    boolean wanted =
        type == Iterable.class
            || Collection.class.isAssignableFrom(type)
            || Map.class.isAssignableFrom(type);
    return wanted
        ? CONTAINERS.stream().filter(type::isAssignableFrom).findFirst()
        : Optional.empty();
  }

  public static List<String> texts(Class<?> owner) {
    return TEXTS.getOrDefault(owner.getName(), List.of());
  }

  /** Whether it is one of the JDK's everyday types, such as a text, a date or a stream. */
  public static boolean isPlainValue(Class<?> type) {
    return Visibility.isJdk(type) && PLAIN_PACKAGES.matcher(type.getPackageName()).matches();
  }

  /** Other classes that make the type, each perhaps with {@code #method}. */
  static List<String> makers(Class<?> type) {
    String listed = MAKERS.get(type.getName());
    if (listed != null) {
      return List.of(listed.split(" "));
    }
    return Modifier.isAbstract(type.getModifiers()) && !type.isArray() && !isPlainValue(type)
        ? IMPLEMENTATIONS.computeIfAbsent(type, JdkSignatures::subtypesInPackage)
        : List.of();
  }

  static boolean isUsable(Member member) {
    Class<?> owner = member.getDeclaringClass();
    boolean isValue =
        Throwable.class.isAssignableFrom(owner)
            || !(isAtomic(owner) || RESOURCES.matcher(owner.getName()).matches());
    if (!(member instanceof Executable code)) {
      return owner.isEnum() || isValue;
    }
    String name = member instanceof Constructor ? "<init>" : member.getName();
    String descriptor = Operation.descriptor(code);
    // A thread is harmless until it is started; without a name, it would get a running number.
    boolean namedThread =
        owner == Thread.class && (name + descriptor).equals("<init>(Ljava/lang/String;)V");
    return (isValue || namedThread)
        && !AVOIDED.matcher(owner.getName() + "." + name + descriptor).matches()
        && ForbiddenCalls.reason(owner.getName().replace('.', '/'), name, descriptor).isEmpty();
  }
}
