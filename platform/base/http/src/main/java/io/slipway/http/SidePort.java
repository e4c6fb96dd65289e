package io.slipway.http;

/**
 * Attached to requests that arrive at a port which a server has opened for one purpose. Clients cannot set it.
 *
 * @param id tells the side ports of a server apart; it is not the number of the port
 */
public record SidePort(int id) {}
