/** The name of the key that `quorumbook start` makes for its feeds. With two admins, no request can make one of that name. */
export const OWN_FEEDS_KEY = "QUORUMBOOK_FEEDS";
