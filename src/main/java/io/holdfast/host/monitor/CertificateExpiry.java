package io.holdfast.host.monitor;

import io.holdfast.overview.Ages;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** When a certificate in a file is valid, in milliseconds since 1970. */
record CertificateExpiry(String file, String subject, long fromMs, long untilMs) {
  private static final long LONGEST_WARNING_MS = Duration.ofDays(30).toMillis();

  /** Of several with the same subject only the last to expire counts, because a renewed issuer joins its old self. */
  static Collection<CertificateExpiry> of(String file, List<X509Certificate> certificates) {
    return certificates.stream().map(each -> new CertificateExpiry(file, each.getSubjectX500Principal().getName(),
            each.getNotBefore().getTime(), each.getNotAfter().getTime()))
        .collect(Collectors.toMap(CertificateExpiry::subject, each -> each,
            BinaryOperator.maxBy(Comparator.comparingLong(CertificateExpiry::untilMs)))).values();
  }

  /** Tools renew a short-lived certificate when a third of its life is left, and that must raise no alarm. */
  boolean isNear(long wallMs) {
    return untilMs - wallMs < Math.min(LONGEST_WARNING_MS, (untilMs - fromMs) / 4);
  }

  String warning(long wallMs) {
    return (subject.isEmpty() ? "the one" : subject) + " in " + file
        + (wallMs < untilMs ? " expires in " + Ages.text(untilMs - wallMs) + "," : " expired")
        + " at " + Instant.ofEpochMilli(untilMs) + ". Replace the file; the host needs no restart.";
  }
}
