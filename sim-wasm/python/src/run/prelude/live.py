# Runs a scenario in a live session. Its actors and background work go on after it has ended. The viewer can break
# anything that a scenario assumes, so an exception ends only the work that raised it.

_sim_run_judged_job = _sim_run_job
_sim_run_judged_scenario = _sim_run_scenario


async def _sim_run_job(job):
    try:
        await _sim_run_judged_job(job)
    except Exception:
        pass


async def _sim_run_scenario(name):
    try:
        await _sim_run_judged_scenario(name)
    except Exception:
        _sim_give_up()
