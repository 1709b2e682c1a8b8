/** Does it again and again, each time after the pause that it gives; not while nobody can see the page. */
export async function repeat(action) {
  for (;;) {
    if (document.hidden) await new Promise((done) => { document.addEventListener('visibilitychange', done, { once: true }); });
    const pause = await action();
    await new Promise((done) => { setTimeout(done, pause); });
  }
}
