export const EXAMPLE_QUIZ = `How many of five Raft nodes can fail while the cluster still takes writes?
One
*Two
Three
Four

When is a leader's new log entry committed?
As soon as the leader has written it to its own disk
When every node of the cluster has stored it
*When a majority of the nodes has stored it
When the client has received the response

Why are election timeouts random?
*To make split votes rare
To give each node its turn as the leader
To correct for clocks that drift

Can two nodes believe at the same time that they are the leader?
*Yes
No

The leader dies just after it has confirmed your bet. What happens to the bet?
It is lost, and your stake is refunded
It counts twice
It waits until the old leader is back
*It stands, because the next leader must have it
`;
