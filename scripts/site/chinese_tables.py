"""Translates the generated tables that Chinese pages include: the scorecard, and the measurements
of the Java library. The figures stay as they are."""
import re

CELLS = {
    "client": "客户端",
    "language": "语言",
    "broken": "有缺陷",
    "weak": "较弱",
    "a broker is killed": "Broker 宕机",
    "a broker refuses messages": "Broker 拒收消息",
    "a broker is silent": "Broker 无响应",
    "a server is slow": "服务端变慢",
    "a broker returns": "Broker 恢复",
    "routes": "路由",
    "name servers": "NameServer",
    "keys": "顺序消息",
    "spread": "均衡",
    "other": "其他",
    "mode": "发送方式",
    "producer": "生产者",
    "sends": "发送次数",
    "failed": "失败",
    "messages a second": "每秒消息数",
    "change": "变化",
    "plain client": "原生客户端",
    "best settings": "最佳配置",
}
PHRASES = {
    r"(\d+) of (\d+) ": r"\1/\2 ",
    "all fail": "全部失败",
    "rare keys fail": "罕见的 Key 失败",
    r"fail for (\d+) s": r"\1 秒后仍失败",
    "keeps an old route": "沿用旧路由",
    r"fail\b": "失败",
    r"(−\d+) % throughput": r"吞吐量 \1%",
    "are damaged": "消息体损坏",
    "a retry has a new id": "重试时 ID 改变",
    "go astray": "发错队列",
    r"\bmove\b": "换了队列",
    "same first queue": "起始队列相同",
    r"unused for (\d+) s": r"\1 秒未被使用",
    "the program ends": "程序退出",
    r"\basync\b": "异步",
    r"\bsync\b": "同步",
    r"slower than ([\d.]+) s": r"耗时超过 \1 秒",
    " in Spring": "（Spring）",
    r"(\d+) threads?": r"\1 个线程",
    r"(\d+) in flight": r"\1 条在途",
}
ENGLISH = re.compile(r"\b(?!sidestep)[a-z]{2,}\b")


def translate_cell(cell, warn):
    if cell.startswith("["):  # the name of a client, with a link
        return cell.replace(", async]", "，异步]").replace(", best settings]", "，最佳配置]")
    cell = CELLS.get(cell, cell)
    for english, chinese in PHRASES.items():
        cell = re.sub(english, chinese, cell)
    if ENGLISH.search(cell):
        warn(
            f"A Chinese table has English words: '{cell}'. Add them to"
            " scripts/site/chinese_tables.py"
        )
    return cell


def translate(table, warn):
    rows = (line.strip("|").split("|") for line in table.splitlines())
    translated = ([translate_cell(cell.strip(), warn) for cell in row] for row in rows)
    return "".join(f"| {' | '.join(row)} |\n" for row in translated)
