/** HTTP client for Jenkins and Hudson: reads the queue and the nodes, creates and deletes nodes. */
@NullMarked
package io.slipway.universe.jenkins.controller;

import org.jspecify.annotations.NullMarked;
