package org.quorate.provisioning;

/** A request to change the cluster membership of the local node. Its values are validated when it is executed. */
public sealed interface Request permits CreateRequest, JoinRequest, LeaveRequest {}
