"""Asks the questions, and records the answers or compares them. The script `run` starts the node and calls this."""
import argparse
import collections
import datetime
import difflib
import hashlib
import os
import pathlib
import re
import subprocess
import sys
import time

HERE = pathlib.Path(__file__).parent
RELEASES = HERE.parent / 'releases'
# This release gave some texts a second meaning, and MOLDAU_COMPAT gives them their first one.
SECOND_MEANINGS = '0.6.0'
Part = collections.namedtuple('Part', 'name since questions')


def numbers(version):
    return [int(number) for number in version.split('.')]


def lines_of(name):
    return [line for line in (HERE / name).read_text().splitlines() if line and not line.startswith('#')]


def read_parts():
    parts, seen = [], set()
    for line in lines_of('questions.txt'):
        if heading := re.fullmatch(r'\[(\S+) since (\S+)]', line):
            parts.append(Part(*heading.groups(), []))
        elif line in seen:
            sys.exit(f'questions.txt has this twice; tell them apart with a comment at the end: {line}')
        else:
            seen.add(line)
            parts[-1].questions.append(line)
    return parts


def read_reasons():
    """Maps a question and the digest of its answer to the last release that may have answered otherwise."""
    excused, has_reason = {}, False
    for line in lines_of('differences.txt'):
        if re.fullmatch(r'(corrected|added): .+', line):
            has_reason = True
        elif has_reason and line.startswith('  '):
            release, answer, question = line.split(None, 2)
            excused[question, answer] = release
        else:
            sys.exit(f'differences.txt: expected "corrected: REASON" or "added: REASON" at: {line}')
    return excused


def read_answers(release):
    file, answers = RELEASES / release / 'answers.txt', {}
    for line in file.read_text().split('\n')[:-1] if file.exists() else []:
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


def ask(question, **variables):
    """Returns the lines of the answer, and the text of standard error, which is for people and not compared."""
    done = subprocess.run(['bash', '-c', '. "$0"; ' + question.removeprefix('! '), HERE / 'commands.sh'], timeout=300,
                          stdin=subprocess.DEVNULL, capture_output=True, env=os.environ | variables)
    text = without_circumstances(done.stdout.decode(errors='backslashreplace'))
    text = re.sub(r'[\0-\x08\x0b-\x1f]', lambda control: repr(control[0])[1:-1], text)
    answer, errors = [line.rstrip(' ') for line in text.splitlines()], done.stderr.decode(errors='replace')
    if done.returncode != 0:
        answer.append(' '.join([f'failed with status {done.returncode}', *re.findall(r'M-\d{4}', errors)[:1]]))
    return answer, errors


def has_failed(answer):
    return bool(answer) and answer[-1].startswith('failed with status ')


def is_promised(question, answer):
    """A later release may accept what an earlier one refused, unless the refusal is what the question is about."""
    return question.startswith('! ') or not has_failed(answer)


def digest(answer):
    return hashlib.sha256('\n'.join(answer).encode()).hexdigest()[:8]


def questions_for(release, parts):
    return [question for part in parts if numbers(part.since) <= numbers(release) for question in part.questions]


def record(release, parts):
    answers = read_answers(release)
    for question in questions_for(release, parts):
        answers[question], errors = ask(question)
        if not is_promised(question, answers[question]):
            print(f'{release} refuses: {question}\n    {errors.strip()[:160]!r}')
    with open(RELEASES / release / 'answers.txt', 'w') as file:
        for question in filter(answers.__contains__, questions_for(release, read_parts())):
            print(f'$ {question}', *(f'  {line}'.rstrip(' ') for line in answers[question]), sep='\n', file=file)


def differences(question, recorded):
    """Yields each release whose answer this build does not give, with what it gives and its errors."""
    usual, as_before = ask(question), None
    second = recorded.get(SECOND_MEANINGS)
    for release, promised in recorded.items():
        if promised == usual[0] or not is_promised(question, promised):
            continue
        given = usual
        if numbers(release) < numbers(SECOND_MEANINGS) and second != recorded['0.5.0']:
            # What the later release refused has no second meaning, so it must work without the variable too.
            if has_failed(usual[0]):
                yield release, *usual
            given = as_before = as_before or ask(question, MOLDAU_COMPAT='0.5.0')
        if promised != given[0]:
            yield release, *given


def compare(parts):
    releases = sorted((each.name for each in RELEASES.iterdir()), key=numbers)
    answers, excused = {release: read_answers(release) for release in releases}, read_reasons()
    asked, used, problems = set(), set(), 0
    for part in parts:
        for question in part.questions:
            asked.add(question)
            recorded = {each: answers[each].get(question) for each in releases if questions_for(each, [part])}
            if missing := [release for release in recorded if recorded[release] is None]:
                sys.exit(f'answers: first run `{HERE}/run --record {missing[0]} {part.name}` for: {question}')
            unexplained = {}
            for release, answer, errors in differences(question, recorded):
                used.add(key := (question, digest(answer)))
                if numbers(release) > numbers(excused.get(key, '0')):
                    unexplained[digest(recorded[release] + answer)] = release, answer, errors
            for release, answer, errors in unexplained.values():
                problems += 1
                print(f'\n  {release} {digest(answer)} {question}')
                print(*list(difflib.unified_diff(recorded[release], answer, n=0, lineterm=''))[2:], sep='\n')
                print(errors if has_failed(answer) else '', end='')
    for question, answer in excused.keys() - used:
        if question in asked:
            problems += 1
            print(f'\ndifferences.txt explains an answer that is not given: {answer} {question}')
    if problems:
        sys.exit(f'\nanswers: {problems} differ. Restore each answer, or put its indented line under a reason in '
                 f'{HERE}/differences.txt')
    print(f'promises: {len(asked)} questions have the answers of {len(releases)} releases; '
          f'{len(used)} differ for a written reason')


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--record', metavar='VERSION')
    parser.add_argument('parts', nargs='*')
    given, parts = parser.parse_args(), read_parts()
    if unknown := set(given.parts) - {part.name for part in parts}:
        parser.error(f'no part is called {unknown.pop()}; there are: {" ".join(part.name for part in parts)}')
    chosen = [part for part in parts if part.name in given.parts or not given.parts]
    if given.record:
        record(given.record, chosen)
    else:
        compare(chosen)


main()
