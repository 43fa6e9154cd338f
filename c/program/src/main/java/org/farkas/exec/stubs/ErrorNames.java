package org.farkas.exec.stubs;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The values of {@code errno} on Linux. */
@NullMarked
public final class ErrorNames {
  /** By value, from 1. A hyphen stands for an unused value. */
  private static final List<String> NAMES =
      List.of(
          """
          EPERM ENOENT ESRCH EINTR EIO ENXIO E2BIG ENOEXEC EBADF ECHILD EAGAIN ENOMEM
          EACCES EFAULT ENOTBLK EBUSY EEXIST EXDEV ENODEV ENOTDIR EISDIR EINVAL ENFILE
          EMFILE ENOTTY ETXTBSY EFBIG ENOSPC ESPIPE EROFS EMLINK EPIPE EDOM ERANGE
          EDEADLK ENAMETOOLONG ENOLCK ENOSYS ENOTEMPTY ELOOP - ENOMSG EIDRM ECHRNG
          EL2NSYNC EL3HLT EL3RST ELNRNG EUNATCH ENOCSI EL2HLT EBADE EBADR EXFULL ENOANO
          EBADRQC EBADSLT - EBFONT ENOSTR ENODATA ETIME ENOSR ENONET ENOPKG EREMOTE
          ENOLINK EADV ESRMNT ECOMM EPROTO EMULTIHOP EDOTDOT EBADMSG EOVERFLOW ENOTUNIQ
          EBADFD EREMCHG ELIBACC ELIBBAD ELIBSCN ELIBMAX ELIBEXEC EILSEQ ERESTART
          ESTRPIPE EUSERS ENOTSOCK EDESTADDRREQ EMSGSIZE EPROTOTYPE ENOPROTOOPT
          EPROTONOSUPPORT ESOCKTNOSUPPORT EOPNOTSUPP EPFNOSUPPORT EAFNOSUPPORT
          EADDRINUSE EADDRNOTAVAIL ENETDOWN ENETUNREACH ENETRESET ECONNABORTED
          ECONNRESET ENOBUFS EISCONN ENOTCONN ESHUTDOWN ETOOMANYREFS ETIMEDOUT
          ECONNREFUSED EHOSTDOWN EHOSTUNREACH EALREADY EINPROGRESS ESTALE EUCLEAN
          ENOTNAM ENAVAIL EISNAM EREMOTEIO EDQUOT ENOMEDIUM EMEDIUMTYPE ECANCELED\
          """
              .split("\\s+", -1));

  /** Tests use the values from 1 to this one. */
  public static final int LAST = NAMES.size();

  private ErrorNames() {}

  /** Whether C libraries give the error with this value different values. */
  public static boolean varies(long value) {
    return value > NAMES.indexOf("ERANGE") + 1 && of(value).startsWith("E");
  }

  /** Whether a macro is one of the errors. */
  public static boolean isName(String macro) {
    return NAMES.contains(macro) || macro.equals("ENOTSUP");
  }

  /** The macro for a value, or its digits. */
  public static String of(long value) {
    String name = value > 0 && value <= LAST ? NAMES.get((int) value - 1) : "-";
    return name.equals("-") ? Long.toString(value) : name;
  }
}
