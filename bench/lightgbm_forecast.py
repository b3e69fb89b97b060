"""Prints the error of LightGBM on recorded traces, for the table of make bench NAME=forecast.

    pip install lightgbm numpy
    python3 bench/lightgbm_forecast.py dir >lightgbm.csv
    make bench NAME=forecast TRACES=dir LIGHTGBM=lightgbm.csv

LightGBM forecasts from every point of the last 30 % of a trace, as the optimizer does. It has one
model for each horizon, with lags, rolling means and the calendar, and fits it again every day. The
script tries two lengths of history and prints the smaller error, which favours LightGBM.
"""

import re
import sys
from pathlib import Path

import lightgbm
import numpy as np

DAY = 86_400
HORIZONS = (4, 20)
HISTORY_POINTS = (4032, sys.maxsize)
TREES = 100
SETTINGS = dict(objective="l1", max_bin=63, num_threads=1, force_col_wise=True, verbose=-1)


def read(file, step):
    """Returns times and values on a regular grid; a missing value is NaN."""
    times, values = np.loadtxt(file, delimiter=",", skiprows=1, unpack=True)
    points = np.rint((times - times[0]) / step).astype(int)
    load = np.full(points[-1] + 1, np.nan)
    load[points] = values
    return times[0] + step * np.arange(len(load)), load


def earlier(values, points):
    return np.concatenate([np.full(points, np.nan), values])[: len(values)]


def features(times, load, step, horizon):
    """Returns a row for each origin, made of the load up to it."""
    seasons = [seconds // step for seconds in (DAY, 2 * DAY, 7 * DAY)]
    lags = [*range(1, 13), 16, 20, 24, *(season - horizon for season in seasons)]
    columns = [earlier(load, lag) - load for lag in lags]
    columns += [np.convolve(load, np.ones(n) / n)[: len(load)] - load for n in (5, 20, 60)]
    columns += [earlier(load, season - horizon) - earlier(load, season) for season in seasons]
    due = times + horizon * step
    return np.column_stack([*columns, load, due % 3600, due % DAY, due // DAY % 7])


def mase(times, load, horizon, history):
    step = int(times[1] - times[0])
    cut = int(0.7 * len(load))
    newest = load[np.maximum.accumulate(np.where(np.isnan(load), 0, np.arange(len(load))))]
    rows = features(times, newest, step, horizon)
    changes = load[horizon:] - newest[:-horizon]
    errors = []
    for now in range(cut, len(changes), DAY // step):
        known = np.arange(max(0, now - history), now - horizon + 1)
        known = known[~np.isnan(changes[known])]
        model = lightgbm.train(SETTINGS, lightgbm.Dataset(rows[known], changes[known]), TREES)
        origins = np.arange(now, min(len(changes), now + DAY // step))
        forecasts = np.maximum(0, newest[origins] + model.predict(rows[origins], num_threads=1))
        errors.extend(abs(load[origins + horizon] - forecasts))
    return np.nanmean(errors) / np.nanmean(abs(np.diff(load[:cut])))


def main(directory):
    print("trace,mase_4,mase_20")
    for file in sorted(Path(directory).iterdir()):
        if name := re.fullmatch(r"(.+)_(\d+)s\.csv", file.name):
            times, load = read(file, int(name[2]))
            best = [min(mase(times, load, h, n) for n in HISTORY_POINTS) for h in HORIZONS]
            print(name[1], *(f"{error:.3f}" for error in best), sep=",", flush=True)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
