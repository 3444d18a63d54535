def once(client, incarnation, seq, done_below, run):
    """Run each request once, and return its response.

    Return None if the client no longer waits for it.

    client       the client's name
    incarnation  1 at first, and 1 higher after each restart of the client
    seq          the request's number in this incarnation: 1, 2, 3, ...
    done_below   the client has the responses to all its requests with a
                 lower number than this
    run          run() adds the points, and returns the response

    Keep what you must remember in `windows[client]`: at most 8
    responses per client.
    """
    return run()
