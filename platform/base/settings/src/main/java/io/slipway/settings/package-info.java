/**
 * The settings of masters and agents, with their description, default and valid values. The processes read their
 * configuration with these rules, and the installer checks {@code cluster.yaml} with them before it changes any host.
 * What depends on the machine, such as files and addresses, is checked by the processes.
 */
@NullMarked
package io.slipway.settings;

import org.jspecify.annotations.NullMarked;
