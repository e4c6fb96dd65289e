package io.slipway.certificates;

import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * The node for which a certificate is issued.
 *
 * @param cluster the cluster's id
 * @param hosts the names and addresses at which others reach it
 */
record Subject(Role role, String cluster, String name, List<String> hosts) {
    /** The role of a node, and the purposes of its certificate. */
    enum Role {
        /** Valid for servers and clients. */
        MASTER,
        /** Valid for clients only. Masters, which are the only clients of agents, check for exactly that. */
        AGENT;

        /** The role in a node's URI. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        ExtendedKeyUsage purposes() {
            return new ExtendedKeyUsage(
                    this == AGENT
                            ? new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth}
                            : new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
        }
    }
}
