package org.quorate.quorum.qnetd;

/** The messages, in the order of their numbers. */
enum Kind {
    PREINIT,
    PREINIT_REPLY,
    START_TLS,
    INIT,
    INIT_REPLY,
    SERVER_ERROR,
    SET_OPTION,
    SET_OPTION_REPLY,
    ECHO,
    ECHO_REPLY,
    NODE_LIST,
    NODE_LIST_REPLY,
    ASK_FOR_VOTE,
    ASK_FOR_VOTE_REPLY,
    VOTE_INFO,
    VOTE_INFO_REPLY,
    HEURISTICS_CHANGE,
    HEURISTICS_CHANGE_REPLY
}
