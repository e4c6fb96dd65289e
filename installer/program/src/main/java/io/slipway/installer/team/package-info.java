/** Lets several people manage one cluster: a lock, a generation and the installer's files on the masters. */
@NullMarked
package io.slipway.installer.team;

import org.jspecify.annotations.NullMarked;
