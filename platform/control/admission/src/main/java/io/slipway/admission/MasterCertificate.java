package io.slipway.admission;

import io.slipway.certificates.CertificateException;
import io.slipway.certificates.MasterRenewal;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.time.Clock;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a master's certificate renewed. It looks often, because the file or the clock can change. Thread-safe. */
public final class MasterCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(MasterCertificate.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final Path folder;
    private final Clock clock;
    private volatile String failure = "";

    private MasterCertificate(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /** Renews it now if it is due. Call this before the folder is read: the master may have been off for long. */
    public static MasterCertificate renewed(Path folder, Clock clock) {
        MasterCertificate certificate = new MasterCertificate(folder, clock);
        certificate.renew();
        return certificate;
    }

    /** @param loop runs it, and writes the file */
    public void keepRenewed(EventLoop loop, EventLog events, String master) {
        EventLoop.Timer unused = loop.schedule(PERIOD, () -> {
            keepRenewed(loop, events, master);
            if (renew()) {
                events.log("certificate-renewed", "master", master);
            }
        });
    }

    /** Why it is not renewed although it is due; otherwise empty. */
    public String failure() {
        return failure;
    }

    private boolean renew() {
        try {
            boolean renewed = MasterRenewal.renewIfDue(folder, clock);
            if (renewed) {
                LOG.info("the certificate of this master was renewed");
            }
            failure = "";
            return renewed;
        } catch (CertificateException | UncheckedIOException e) {
            if (failure.isEmpty()) {
                LOG.warn("the certificate of this master cannot be renewed: {}", e.getMessage());
            }
            failure = String.valueOf(e.getMessage());
            return false;
        }
    }
}
