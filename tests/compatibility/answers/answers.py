"""Asks the questions, and records the answers or compares them. The script `run` starts the node and calls this."""
import argparse
import datetime
import difflib
import os
import pathlib
import re
import subprocess
import sys
import time

HERE = pathlib.Path(__file__).parent
ANSWERS = HERE / 'answers.txt'


def read_parts():
    """Maps the name of each part to its questions."""
    parts, seen = {}, set()
    for line in (HERE / 'questions.txt').read_text().splitlines():
        if heading := re.fullmatch(r'\[(\S+)]', line):
            questions = parts[heading[1]] = []
        elif line in seen:
            sys.exit(f'questions.txt has this twice; tell them apart with a comment at the end: {line}')
        elif line and not line.startswith('#'):
            seen.add(line)
            questions.append(line)
    return parts


def read_answers():
    answers = {}
    for line in ANSWERS.read_text().split('\n')[:-1]:
        if line.startswith('$ '):
            answer = answers[line[2:]] = []
        else:
            answer.append(line[2:])
    return answers


def without_circumstances(text):
    """Replaces what differs from run to run: ports, paths, random ids and the current time."""
    now = time.time()
    days = '|'.join(str(datetime.date.fromtimestamp(now - ago)) for ago in (0, 3600))
    text = text.replace(os.environ['SCRATCH'], 'DIRECTORY')
    text = re.sub(r'127\.0\.0\.1:\d+', 'ADDRESS', text)
    text = re.sub(r'((?i:id)"?: ?"?|/clusters/)[\w-]{22}(?![\w-])', r'\1RANDOM', text)
    text = re.sub(rf'({days})[T ][\d:.]+', 'NOW', text)
    return re.sub(r'\b\d{13}\b', lambda ms: 'NOW' if abs(int(ms[0]) / 1000 - now) < 3600 else ms[0], text)


def ask(question):
    """Returns the lines of the answer, and the text of standard error, which is for people and not compared."""
    done = subprocess.run(['bash', '-c', '. "$0"; ' + question.removeprefix('! '), HERE / 'commands.sh'], timeout=300,
                          stdin=subprocess.DEVNULL, capture_output=True)
    text = without_circumstances(done.stdout.decode(errors='backslashreplace'))
    text = re.sub(r'[\0-\x08\x0b-\x1f]', lambda control: repr(control[0])[1:-1], text)
    answer, errors = [line.rstrip(' ') for line in text.splitlines()], done.stderr.decode(errors='replace')
    if done.returncode != 0:
        answer.append(' '.join([f'failed with status {done.returncode}', *re.findall(r'M-\d{4}', errors)[:1]]))
    return answer, errors


def has_failed(answer):
    return bool(answer) and answer[-1].startswith('failed with status ')


def record(questions, all_questions):
    answers = read_answers()
    for question in questions:
        answers[question], errors = ask(question)
        if has_failed(answers[question]) != question.startswith('! '):
            outcome = 'fails' if has_failed(answers[question]) else 'succeeds'
            print(f'answers: this {outcome} unexpectedly: {question}\n{errors}', end='')
    with open(ANSWERS, 'w') as file:
        for question in filter(answers.__contains__, all_questions):
            print(f'$ {question}', *(f'  {line}'.rstrip(' ') for line in answers[question]), sep='\n', file=file)


def compare(questions):
    recorded, problems = read_answers(), 0
    for question in questions:
        answer, errors = ask(question)
        if answer != recorded.get(question):
            problems += 1
            difference = difflib.unified_diff(recorded.get(question, ['(not recorded)']), answer, n=0, lineterm='')
            print(f'\n$ {question}', *list(difference)[2:], sep='\n')
            print(errors if has_failed(answer) else '', end='')
    if problems:
        sys.exit(f'\nanswers: {problems} differ. If that is intended, run `{HERE}/run --record`. An answer that '
                 'the manual showed also needs an upgrade step in the changelog.')
    print(f'answers: all {len(questions)} questions have their recorded answers')


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--record', action='store_true')
    parser.add_argument('parts', nargs='*')
    given, parts = parser.parse_args(), read_parts()
    if unknown := set(given.parts) - parts.keys():
        parser.error(f'no part is called {unknown.pop()}; there are: {" ".join(parts)}')
    chosen = [question for name in parts if name in given.parts or not given.parts for question in parts[name]]
    if given.record:
        record(chosen, [question for questions in parts.values() for question in questions])
    else:
        compare(chosen)


main()
