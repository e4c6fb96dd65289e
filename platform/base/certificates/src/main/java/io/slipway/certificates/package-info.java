/**
 * Issues certificates. A cluster has a root and two authorities below it. So a stolen certificate of an agent cannot be
 * used as a master's:
 *
 * <pre>
 * ca            the root; only signs the two authorities below
 *   masters-ca  issues the certificates of masters; masters that have its key renew their own
 *   agents-ca   issues those of agents; its key is on every master. Its certificates are only valid for clients
 * </pre>
 *
 * <p>The installer keeps all of them in a folder:
 *
 * <pre>
 * ClusterCa ca = ClusterCa.openOrCreate(folder, "prod", Clock.system());
 * ca.fingerprint();                                              // agents compare it before they send a join token
 * ca.issueMaster("m1", List.of("10.0.0.1", "m1.example"), Duration.ofDays(365)).write(tls);  // its whole tls-folder
 * ca.trust().write(agentTls);                                    // an agent's tls-folder before it joins
 * </pre>
 *
 * <p>{@link io.slipway.certificates.TlsFiles#files} returns the same files as bytes, for copying them to another
 * machine. To renew a certificate, issue another one: processes read the file again when it changes.
 *
 * <p>An agent creates a key and a request, which a master signs with the key of agents-ca:
 *
 * <pre>
 * var made = CertificateRequest.create("prod", "worker-1", List.of("10.0.0.7"));      // on the agent; keeps made.key()
 * AgentsCa.load(tls, id, clock).sign(CertificateRequest.read(pem), name, hosts, validity); // on a master: node.pem
 * </pre>
 *
 * <p>The only module that uses Bouncy Castle. All keys are ECDSA on P-256. Files with keys are only readable by their
 * owner, and every file is written atomically.
 */
@NullMarked
package io.slipway.certificates;

import org.jspecify.annotations.NullMarked;
